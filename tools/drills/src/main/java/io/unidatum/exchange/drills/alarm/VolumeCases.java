package io.unidatum.exchange.drills.alarm;

import io.unidatum.exchange.drills.fault.LowDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Alert cases for a file system that the node exporter watches, and for the exporter itself. */
final class VolumeCases {
    private static final int LEFT_MEGABYTES = 20;

    private ExternalProgram exporter;

    private VolumeCases() {}

    static AlarmCase fullVolume() {
        final VolumeCases host = new VolumeCases();
        return AlarmCase.when("a follower's disk fills up", host::fill, "VolumeFillingUp", "VolumeNearlyFull")
                .follow("add disk space", AlarmTestExchange::healLast)
                .needs(AlarmTestExchange.Need.DISKS)
                .needs(AlarmTestExchange.Need.NODE_EXPORTER);
    }

    static AlarmCase deadExporter() {
        final VolumeCases host = new VolumeCases();
        return AlarmCase.when(
                        "kill -9 of the node exporter",
                        target -> {
                            host.export(target, target.exchange().dataFolder());
                            host.exporter.kill();
                        },
                        "MonitoringImpaired")
                .follow("start the exporter or server that the alert names", target -> host.exporter.begin())
                .needs(AlarmTestExchange.Need.NODE_EXPORTER);
    }

    private void fill(final AlarmTestExchange target) throws IOException {
        final String follower = target.follower();
        export(target, target.disks().resolve(follower));
        target.prometheus()
                .awaitResult("count_over_time(exchange:volume_free_bytes{mountpoint=~'.*/" + follower + "'}[1m]) > 2");
        target.begin(new LowDisk(target.exchange(), List.of(follower), target.disks(), LEFT_MEGABYTES));
    }

    /** Gives the exporter a mount table with one entry, so that the machine's other disks cannot fire an alert. */
    private void export(final AlarmTestExchange target, final Path mountPoint) throws IOException {
        final Path proc = target.newFolder("proc");
        Files.writeString(
                Files.createDirectory(proc.resolve("1")).resolve("mounts"),
                "disk " + mountPoint.toAbsolutePath() + " ext4 rw 0 0\n");
        final String address = ExternalProgram.freeAddress();
        exporter = new ExternalProgram(
                target,
                "host",
                "prometheus-node-exporter",
                "--collector.disable-defaults",
                "--collector.filesystem",
                "--collector.filesystem.mount-points-exclude=^$",
                "--path.procfs=" + proc,
                "--web.listen-address=" + address);
        target.begin(exporter);
        target.prometheus().watch("host", address);
    }
}
