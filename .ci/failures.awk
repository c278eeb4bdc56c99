# Reads the output of Maven's lanes. For each failed test, it prints the stack trace and the command that repeats the test.
# The variable 'seed' is appended to that command.

BEGIN { MAX_FAILURES = 20; MAX_LINES = 60 }

function repeat(test) { print "To repeat: make -f Makefile.exchange test-class CLASS=" test seed }

# The methods of such a class build on each other, so one cannot run alone.
function is_ordered(file) {
    gsub(/\./, "/", file)
    file = "src/test/java/" file ".java"
    return system("grep -qs TestMethodOrder */" file " */*/" file) == 0
}

function end_trace() {
    if (lines > MAX_LINES) print "\t... the rest is in " FILENAME
    if (selector != "") repeat(selector)
    selector = ""
    in_trace = lines = 0
}

/^\[(INFO|WARNING|ERROR)\] / { end_trace() }

# [ERROR] io.example.OuterTest$Nested.method(String)[2] -- Time elapsed: 0.1 s <<< FAILURE!
/^\[ERROR\] .* -- Time elapsed: .* <<< (FAILURE|ERROR)!$/ {
    if (++failures > MAX_FAILURES) next
    name = substr($0, 9)
    sub(/ -- Time elapsed: .*/, "", name)
    print "---- FAILED: " (name ~ /^JUnit Jupiter/ ? "a part that several classes share; to repeat, run the whole tier" : name)
    in_trace = 1
    # The outer class selects its nested classes too, and make would expand a dollar sign.
    if (match(name, /^[a-z0-9_.]+\.[A-Z][A-Za-z0-9_]*/)) {
        selector = substr(name, 1, RLENGTH)
        rest = substr(name, RLENGTH + 1)
        if (!is_ordered(selector) && match(rest, /\.[a-z][A-Za-z0-9_]*/))
            selector = selector "#" substr(rest, RSTART + 1, RLENGTH - 1)
    }
    next
}

# The frames of the test framework, and of the collections and reflection that it uses, say nothing about the failure.
/^\tat (org\.junit|org\.apache\.maven|java\.base\/(java\.util|.*\.reflect))\./ { next }

in_trace && NF && ++lines <= MAX_LINES { print substr($0, 1, 400) }

/^\[ERROR\] Process Exit Code: / { exit_code = $NF }

previous == "[ERROR] Crashed tests:" && !crashed[$2]++ {
    print "---- FAILED: the test process ended with exit code " exit_code " during " $2
    sub(/\$.*/, "", $2)
    repeat($2)
}
{ previous = $0 }

# Maven reports failed tests and a dead test process once more in this way, the latter without a reason.
/^\[ERROR\] Failed to execute goal / && !/There are test failures|on project [^ ]*: *$/ {
    print "---- Maven has FAILED (its output is in " FILENAME ")\n" substr($0, 1, 600)
}

END {
    end_trace()
    if (failures > MAX_FAILURES) print "---- " failures - MAX_FAILURES " more tests FAILED"
}
