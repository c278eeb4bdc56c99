# Reads Surefire's text reports. For each failed test, it prints the stack trace and the command that repeats the test. The
# variable 'seed' is appended to that command.

BEGIN { MAX_FAILURES = 20; MAX_LINES = 60 }

function finish() {
    if (lines > MAX_LINES) print "\t... the rest is in the module's target/surefire-reports"
    if (selector != "") print "To repeat: make -f Makefile.exchange test-class CLASS=" selector seed
    selector = ""
    printing = lines = 0
}

/^-+$/ || /^Test set: / || /^Tests run: .* Time elapsed: / { finish(); next }

# io.example.OuterTest$Nested.method(String)[2] -- Time elapsed: 0.1 s <<< FAILURE!
/ -- Time elapsed: .* <<< (FAILURE|ERROR)!$/ {
    finish()
    if (++failures > MAX_FAILURES) next
    name = $0
    sub(/ -- Time elapsed: .*/, "", name)
    print "---- FAILED: " name
    printing = 1
    # The outer class selects its nested classes too, and make would expand a dollar sign.
    if (match(name, /^[a-z0-9_.]+\.[A-Z][A-Za-z0-9_]*/)) {
        selector = substr(name, 1, RLENGTH)
        rest = substr(name, RLENGTH + 1)
        if (match(rest, /\.[a-z][A-Za-z0-9_]*/)) selector = selector "#" substr(rest, RSTART + 1, RLENGTH - 1)
    }
    next
}

# The frames of the test framework say nothing about the failure.
/^[ \t]+at (org\.junit\.|org\.apache\.maven\.|java\.base\/(jdk\.internal\.reflect|java\.lang\.reflect|java\.util\.stream)\.)/ { next }

printing && NF && ++lines <= MAX_LINES { print substr($0, 1, 400) }

END {
    finish()
    if (failures > MAX_FAILURES) print "---- " failures - MAX_FAILURES " more tests FAILED: see the modules' target/surefire-reports"
}
