# Summarises the output of mvnw so far. It prints "step TEXT" for each step that has begun, and then "now TEXT" for the
# present state. The variable 'activity' describes the state before the first step.

function step(text) {
    print "step", text
    activity = text
}

/^Downloading from: / { step("downloading Maven") }

/^\[INFO\] Scanning for projects/ { step("reading the modules") }

/^\[INFO\] Downloading from / && !downloading {
    downloading = 1
    print "step", "downloading libraries, as each module needs them"
}

# [INFO] Downloaded from central: URL (1.2 MB at 3.4 MB/s)
/^\[INFO\] Downloaded from / {
    files++
    size = substr($6, 2)
    sub(/,/, ".", size)
    megabytes += size * ($7 == "GB" ? 1000 : $7 == "MB" ? 1 : $7 == "kB" ? 0.001 : 0.000001)
}

# [INFO] Building NAME VERSION [3/24]
/^\[INFO\] Building .* \[[0-9]+\/[0-9]+\]$/ {
    split(substr($NF, 2, length($NF) - 2), position, "/")
    name = $3
    for (i = 4; i < NF - 1; i++) name = name " " $i
    step("module " position[1] " of " position[2] ": " name)
}

END { print "now", activity (files ? sprintf("; downloads: %d (%d MB)", files, megabytes) : "") }
