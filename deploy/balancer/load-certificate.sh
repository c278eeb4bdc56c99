#!/bin/sh
# load-certificate.sh SOCKET FILE: replaces a certificate in a running HAProxy, without affecting open connections.
# SOCKET is HAProxy's master socket, and FILE the path in its configuration. The key is in FILE or in FILE.key.
# If HAProxy rejects the certificate, it keeps the old one and this script fails.
set -eu
socket=$1
file=$2

# Sends the input to HAProxy and prints the response. Every Debian system and image has this much of Perl, but not socat.
send() {
    perl -MIO::Socket::UNIX -e '
        alarm 10;
        my $socket = IO::Socket::UNIX->new(Peer => $ARGV[0]) or die "$ARGV[0]: $!\n";
        print $socket join("", <STDIN>);
        shutdown $socket, 1;
        print <$socket>;' "$socket"
}

# Sends the input, and fails unless the response contains the given text.
expect() {
    response=$(send)
    case $response in
        *"$1"*) ;;
        *)
            echo "$file was not loaded: $(echo "$response" | head -n 2)" >&2
            return 1
            ;;
    esac
}

set -- "$file"
[ ! -e "$file.key" ] || set -- "$file" "$file.key"
# An empty line would end the payload.
pem=$(sed -n '/^-----BEGIN/,/^-----END/p' "$@" | tr -d '\r' | sed '/^ *$/d')

# An earlier attempt may have left its transaction open.
echo "@1 abort ssl cert $file" | send >/dev/null
printf '@1 set ssl cert %s <<\n%s\n\n' "$file" "$pem" | expect 'Transaction created'
echo "@1 commit ssl cert $file" | expect 'Success!'
echo "$file was loaded"
