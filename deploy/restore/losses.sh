# shellcheck shell=bash disable=SC2154
# Lists what the exchange has beyond a backup. PostgreSQL has it in readable form, but only as far as the ledger has got,
# and in a disaster that may be anywhere. The rest is in the journal in the nodes' folders.

# list_losses FOLDER: writes lost.txt and lost-events.jsonl there, and prints a summary. Sets 'is_incomplete' to a word if
# 'settlement adopt' will not be able to read all changes of customers' permissions, and otherwise to nothing.
list_losses() {
    local listed_sequence=$backup_sequence warnings=$1/warnings.txt ledger_sequence
    mkdir -p "$1"
    : >"$warnings"
    is_incomplete=
    list_lost_records "$1/lost.txt"
    list_lost_events "$1/lost-events.jsonl" "$listed_sequence"
    ! has_event "$1" "$changes_permissions" || is_incomplete=true
    if has_event "$1" "$changes_permissions|$changes_funds_or_rules"; then
        warn "$1/lost-events.jsonl has changes of keys, accounts, funds or rules, which 'settlement adopt' does not read." \
            "Repeat them by hand before you resume."
    fi
    [ -z "$is_incomplete" ] || warn "some lost changes cannot be read, so all customers lose their API keys and passwords." \
        "See 'exchange manual backup#if-the-lost-changes-cannot-be-read'."
}

# OldJournals.java has the first of these lists too.
changes_permissions='ApiKeyChanged|SpendingLimitChanged|AccountChanged|AccountLimitsChanged|PrincipalChanged'
changes_funds_or_rules='WithdrawalEnded|WithdrawalCancelRequested|BalanceChanged|WithdrawalRulesChanged|ListingChanged'
changes_funds_or_rules+='|InstrumentRulesChanged|InstrumentTermsChanged'

# has_event FOLDER NAMES
has_event() { grep --quiet --extended-regexp "\"event\":\"($2)\"" "$1/lost-events.jsonl"; }

# The restore repeats these warnings at its end.
warn() { echo "WARNING: $*" | tee --append "$warnings"; }

list_lost_records() {
    # Its exit code is 1 both for a loss and for a failure.
    exchange_restore "$backup" --compare-with-postgres >"$1" || true
    ledger_sequence=$(sed -n 's/^PostgreSQL is at sequence \([0-9]*\),.*/\1/p' "$1")
    echo
    if ((${ledger_sequence:-0} == 0)); then
        is_incomplete=true
        warn "PostgreSQL is empty or cannot be read, so 'settlement adopt' will not know its ids, withdrawals and revocations."
    elif ((ledger_sequence > backup_sequence)); then
        echo "LOST: these records of PostgreSQL, which are listed in $1"
        awk '/^[A-Z].*:$/ { title = $0 } /^  [0-9]+ rows?$/ { print "  " title " " $1 }' "$1"
        # A query that fails cuts the list short.
        if sed -n "/^Operators' changes:/,\$p" "$1" | grep --extended-regexp '^  [0-9]+ rows?$' >/dev/null; then
            listed_sequence=$ledger_sequence
        else
            warn "$1 is incomplete, so all events after the backup are listed from the nodes."
        fi
    else
        echo "PostgreSQL has nothing beyond the backup: it is at sequence $ledger_sequence, the backup at $backup_sequence."
    fi
}

# list_lost_events FILE SEQUENCE
list_lost_events() {
    local file=$1 after=$2 end furthest='' furthest_end=$2
    local -i node unreadable=0
    for ((node = 0; node < node_count; node++)); do
        end=$(on_node "$node" read_journal verify --member "$node" --after "$after" \
            | sed -n 's/^member .* to \([0-9]*\) position .*/\1/p') || end=
        if [ -z "$end" ]; then
            echo "WARNING: the journal of node $node cannot be read."
            unreadable+=1
        elif ((end > furthest_end)); then
            furthest=$node furthest_end=$end
        fi
    done
    : >"$file"
    if [ -n "$furthest" ]; then
        on_node "$furthest" read_journal dump --member "$furthest" --after "$after" >"$file"
        echo "LOST: these events after sequence $after, which only the nodes have. They are listed in $file"
        awk -F '"event":"' 'NF > 1 { count[substr($2, 1, index($2, "\"") - 1)]++ }
            END { for (event in count) print "  " event ": " count[event] }' "$file" | sort
    elif ((unreadable < node_count)); then
        echo "No readable journal goes beyond sequence $after."
    fi
    # A majority of the nodes has each acknowledged command.
    ((2 * unreadable >= node_count)) || return 0
    warn "most journals are unreadable, so more may be lost than is listed."
    # A ledger that has not even reached the backup shows nothing of the time since.
    ((${ledger_sequence:-0} >= backup_sequence)) || is_incomplete=true
}
