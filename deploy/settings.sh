# shellcheck shell=bash
# Reads a settings file for scripts, which may run where there is no Java. The syntax is that of Compose's env files,
# as docs/configuration.md describes it. ShellSyntaxTest compares this parser with the exchange's own. Nothing in the
# file is executed, and no message contains a value.

# read_settings FILE: sets setting_value_NAME, setting_text_NAME (as written) and setting_line_NAME for each name in
# setting_names. The numbers of the lines that cannot be read are in malformed_lines.
read_settings() {
    local LC_ALL=C remaining line name text value
    local -i number=0 first
    local start='^[[:blank:]]*(export[[:blank:]]+)?([][A-Za-z0-9_.-]+)[[:blank:]]*([=:](.*))?$'
    local no_statement='^[[:space:]]*(#.*)?$'
    setting_names='' malformed_lines=''
    remaining=$(<"$1")$'\n'
    remaining=${remaining#$'\xef\xbb\xbf'}
    remaining=${remaining//$'\r\n'/$'\n'}
    remaining=${remaining//$'\r'/$'\n'}
    while [ -n "$remaining" ]; do
        line=${remaining%%$'\n'*}
        remaining=${remaining:${#line}+1}
        first=$((++number))
        if [[ $line =~ $no_statement ]]; then
            continue
        elif ! [[ $line =~ $start ]]; then
            malformed_lines+=" $first"
        elif [ -n "${BASH_REMATCH[3]}" ]; then
            name=${BASH_REMATCH[2]} text=${BASH_REMATCH[4]} value=
            if _read_value; then _store_setting; else malformed_lines+=" $first"; fi
        fi
    done
}

# export_settings FILE: exports a host's own settings, and has the exchange check the file.
export_settings() {
    local name variable
    read_settings "$1"
    for name in $setting_names; do
        variable=setting_value_$name
        export "$name=${!variable}"
    done
    _check_beginnings "$setting_names"
    export EXCHANGE_HOST_FILES=${EXCHANGE_HOST_FILES:+$EXCHANGE_HOST_FILES:}$1
}

# check_paths NAMES: exits if a path in the settings would name another place than was meant.
check_paths() {
    _check_beginnings "$1"
    _check_syntax DATA_DIR
    _check_syntax OWN_COMPOSE_FILES
}

# _check_syntax NAME: exits if 0.6.0 read another path from the file, and that path exists. See the exchange's SyntaxCheck.
_check_syntax() {
    local text=setting_text_$1 value=setting_value_$1 line=setting_line_$1 old
    local form="^[[:blank:]]*(\"([^\"]*)\"|'[^']*'|[^#]*[^#[:blank:]])"
    [[ -z ${!1:-}${SETTINGS_SYNTAX:-}${setting_value_SETTINGS_SYNTAX:-} && ${!text:-} =~ $form ]] || return 0
    old=${BASH_REMATCH[2]:-${BASH_REMATCH[1]}}
    [[ $old != "${!value}" && -e ${old%%:*} && ! -e ${!value}/.settings-syntax ]] || return 0
    echo "exchange: line ${!line} of the settings: version 0.6.0 read $1 as $old, which exists." \
        "Rewrite the line: see 'exchange manual configuration#migrating-a-file'" >&2
    exit 1
}

# _check_beginnings NAMES: exits if one of these settings is a path that begins with ~ or a quotation mark, as the
# exchange's PathText does. The environment overrides the file.
_check_beginnings() {
    local LC_ALL=C name variable
    local path='^(.*_(FILE|FILES|DIR|FOLDER)|ANVIL|PROCESS_WRAPPER|BACKUP_REPOSITORY)$'
    local misread=$'^([~"]|\xc2[\xab\xbb]|\xe2\x80[\x98-\x9f\xb9\xba])'
    for name in $1; do
        variable=setting_value_$name
        [[ $name =~ $path && ${!name:-${!variable:-}} =~ $misread ]] || continue
        echo "exchange: $name must be a path that does not begin with ~ or a quotation mark:" \
            "write it out from /, or begin it with ./" >&2
        exit 1
    done
}

# The functions below work on the local variables of read_settings.

_store_setting() {
    [[ $name =~ ^[A-Za-z_][A-Za-z0-9_]*$ ]] || return 0
    setting_names+=" $name"
    printf -v "setting_value_$name" %s "$value"
    printf -v "setting_text_$name" %s "$text"
    printf -v "setting_line_$name" %s "$first"
}

_read_value() {
    local template=${text#"${text%%[![:blank:]]*}"}
    if [[ $template == [\'\"]* ]]; then
        _read_quoted "${template:0:1}" "${template:1}"$'\n'"$remaining"
        return
    fi
    template=${text%%[[:blank:]]#*}
    template=${template#"${template%%[![:blank:]]*}"}
    _interpolate "${template%"${template##*[![:blank:]]}"}"
}

# _read_quoted QUOTE TEXT: the text reaches from the opening quote to the end of the file.
_read_quoted() {
    local quoted="^(([^$1\\]|\\\\.)*)$1" swallowed_setting=$'\n[A-Z]+_[A-Z_]+=' content rest newlines
    [[ $2 =~ $quoted ]] || return 1
    content=${BASH_REMATCH[1]}
    rest=${2:${#content}+1}
    [[ ${rest%%$'\n'*} =~ $no_statement && ! $content =~ $swallowed_setting ]] || return 1
    remaining=${rest#*$'\n'}
    newlines=${content//[!$'\n']/}
    number+=${#newlines}
    if [ "$1" = "'" ]; then
        value=${content//"\\$1"/$1}
    else
        _unescape_and_interpolate "$content"
    fi
}

_unescape_and_interpolate() {
    local rest=$1 template='' escape='^([^\]*)\\(0[0-3][0-7][0-7]|.)(.*)$' character
    while [[ $rest =~ $escape ]]; do
        character=${BASH_REMATCH[2]} rest=${BASH_REMATCH[3]}
        case $character in
            [abfnrtv\\] | 0???) printf -v character %b "\\$character" ;;
            \") ;;
            \$) character=\$\$ ;;
            *) character=\\$character ;;
        esac
        template+=${BASH_REMATCH[1]}$character
    done
    _interpolate "$template$rest"
}

# _interpolate TEMPLATE: appends it to the value, with its variables replaced.
_interpolate() {
    local rest=$1
    local -i end open
    while [[ $rest == *\$* ]]; do
        value+=${rest%%\$*}
        rest=${rest#*\$}
        if [[ $rest =~ ^[A-Za-z_][A-Za-z0-9_]* ]]; then
            rest=${rest:${#BASH_REMATCH[0]}}
            _substitute "${BASH_REMATCH[0]}"
        elif [[ $rest == \{* ]]; then
            for ((end = 1, open = 1; open > 0; end++)); do
                case ${rest:end:1} in
                    \{) open+=1 ;;
                    \}) open+=-1 ;;
                    '') return 1 ;;
                esac
            done
            _substitute "${rest:1:end-2}" || return 1
            rest=${rest:end}
        else
            value+=\$
            rest=${rest#\$}
        fi
    done
    value+=$rest
}

# _substitute EXPRESSION: appends the value of NAME, NAME:-default, NAME:+replacement or NAME:?error.
_substitute() {
    local form=$'^([A-Za-z_][A-Za-z0-9_]*)((:?)([-+?])([^\n]*))?$' found state=set
    [[ $1 =~ $form ]] || return 1
    local earlier=setting_value_${BASH_REMATCH[1]}
    # Only exported variables count, not those of the script.
    if ! found=$(printenv "${BASH_REMATCH[1]}"); then
        found=${!earlier-}
        [ -n "${!earlier+set}" ] || state=missing
    fi
    [ -n "$found" ] || [ -z "${BASH_REMATCH[3]}" ] || state=missing
    case $state${BASH_REMATCH[4]} in
        missing- | set+) _interpolate "${BASH_REMATCH[5]}" ;;
        missing\?) return 1 ;;
        *) value+=$found ;;
    esac
}
