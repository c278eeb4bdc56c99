package io.unidatum.exchange.system;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads a process's TCP and UDP sockets from {@code /proc}. */
final class OpenSockets {
    private static final int LOCAL_ADDRESS_COLUMN = 1;
    private static final int INODE_COLUMN = 9;
    private static final int HEX_DIGITS_OF_WORD = 8;

    private OpenSockets() {}

    /** Returns the local addresses of the process's sockets, without their ports. */
    static Set<String> localAddresses(final long pid) throws IOException {
        final Path process = Path.of("/proc", Long.toString(pid));
        final Set<String> open = openFiles(process);
        final Set<String> addresses = new TreeSet<>();
        for (final String protocol : List.of("tcp", "tcp6", "udp", "udp6")) {
            final Path table = process.resolve("net").resolve(protocol);
            for (final String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                final String[] columns = line.strip().split(" +");
                if (open.contains("socket:[" + columns[INODE_COLUMN] + "]")) {
                    addresses.add(address(columns[LOCAL_ADDRESS_COLUMN].split(":")[0]));
                }
            }
        }
        return addresses;
    }

    private static Set<String> openFiles(final Path process) throws IOException {
        final Set<String> targets = new HashSet<>();
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            for (final Path descriptor : descriptors.toList()) {
                try {
                    targets.add(Files.readSymbolicLink(descriptor).toString());
                } catch (final NoSuchFileException closedMeanwhile) {
                    // It is no longer open.
                }
            }
        }
        return targets;
    }

    /** The kernel prints an address as 32-bit words in the machine's byte order. */
    private static String address(final String hex) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(hex.length() / 2).order(ByteOrder.nativeOrder());
        for (int i = 0; i < hex.length(); i += HEX_DIGITS_OF_WORD) {
            bytes.putInt(Integer.parseUnsignedInt(hex.substring(i, i + HEX_DIGITS_OF_WORD), 16));
        }
        return InetAddress.getByAddress(bytes.array()).getHostAddress();
    }
}
