#!/bin/sh
# Builds the adapter into the folder given, by default the current one: once for the harness's queue, once with its own.
# Needs Linux, a C compiler, a JDK from 17 on, and the distribution, whose jars the adapter loads from where they are.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
lib=$(dirname "$here")/cli/target/exchange/lib
jdk=${JAVA_HOME:-$(dirname "$(dirname "$(readlink -f "$(command -v javac)")")")}

if [ ! -d "$lib" ]; then
    echo "$lib is missing: run 'make -f Makefile.exchange build' first" >&2
    exit 1
fi
jars=$(printf '%s:' "$lib"/benchmarks-*.jar "$lib"/order-book-*.jar "$lib"/agrona-*.jar "$lib"/commons-math3-*.jar)

# nodelete: the harness unloads the adapter while the JVM's threads still run.
build() {
    "${CC:-cc}" -std=c11 -O3 -march=native -Wall -Wextra -fPIC -shared -DCLASS_PATH="\"${jars%:}\"" \
        -I"$jdk/include" -I"$jdk/include/linux" "$here/adapter.c" -o "$@" \
        -L"$jdk/lib/server" -ljvm -Wl,-rpath,"$jdk/lib/server" -Wl,-z,nodelete
    echo "built: $1"
}

build "${1:-.}/exchange_adapter.so"
build "${1:-.}/exchange_queue_adapter.so" "$here/queue.c"
