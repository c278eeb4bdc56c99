package io.unidatum.exchange.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs small test classes whose threads fail, and checks which of their tests JUnit reports. */
class ThreadErrorsTest {
    @Test
    void shouldBeAppliedToEveryTest() {
        assertThat(ThreadOwner.current().className()).isEqualTo("ThreadErrorsTest");
    }

    @Test
    void shouldFailTheTestThatStartedTheThreadAndNotOneThatWaitsMeanwhile() {
        assertThat(failuresOf(SideBySide.class)).containsExactly(entry("throwing()", message("SideBySide#throwing")));
    }

    @Test
    void shouldCountThreadsThatFieldsAndOtherThreadsStart() {
        assertThat(failuresOf(Indirect.class)).containsExactly(entry("idle()", message("Indirect#idle")));
    }

    @Test
    void shouldOwnTheRequestThreadsOfAnHttpServer() throws Exception {
        final CompletableFuture<ThreadOwner> owner = new CompletableFuture<>();
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(request -> new Thread(request).start());
        server.createContext("/", call -> owner.complete(ThreadOwner.current()));
        server.start();
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.getAddress().getPort())) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

            assertThat(owner.get(1, TimeUnit.MINUTES)).isSameAs(ThreadOwner.current());
        } finally {
            server.stop(0);
        }
    }

    @Test
    void shouldAllowOnlyTheExpectedTypeOfError() {
        assertThat(failuresOf(Expecting.class)).containsOnlyKeys("another()");
    }

    @Test
    void shouldFailTheClassIfTheThreadOutlivesItsTest() {
        assertThat(failuresOf(Outliving.class))
                .containsExactly(entry("ThreadErrorsTest$Outliving", message("Outliving#starting")));
    }

    @Test
    void shouldFailTheRunIfTheThreadOutlivesItsClass() {
        assertThat(failuresOf(Sharing.class, Bystander.class))
                .containsExactly(entry("JUnit Jupiter", message("Sharing#starting")));
    }

    private static String message(final String test) {
        return "uncaught error in the thread 'worker', which " + test + " has started: java.lang.InternalError: fault";
    }

    /** Returns the message of each failure by the name of its test or container. */
    private static Map<String, String> failuresOf(final Class<?>... classes) {
        final Map<String, String> failures = new ConcurrentHashMap<>();
        final TestExecutionListener listener = new TestExecutionListener() {
            @Override
            public void executionFinished(final TestIdentifier test, final TestExecutionResult result) {
                result.getThrowable().ifPresent(error -> failures.put(test.getDisplayName(), rootMessage(error)));
            }
        };
        final LauncherConfig config = LauncherConfig.builder()
                .enableTestExecutionListenerAutoRegistration(false)
                .build();
        LauncherFactory.create(config)
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Arrays.stream(classes)
                                        .map(type -> selectClass(type))
                                        .toList())
                                .configurationParameters(Map.of(
                                        "junit.jupiter.extensions.autodetection.enabled", "true",
                                        "junit.jupiter.testclass.order.default",
                                                "org.junit.jupiter.api.ClassOrderer$OrderAnnotation",
                                        "junit.jupiter.execution.parallel.enabled", "true",
                                        "junit.jupiter.execution.parallel.config.strategy", "fixed",
                                        "junit.jupiter.execution.parallel.config.fixed.parallelism", "4"))
                                .build(),
                        listener);
        return failures;
    }

    /** JUnit wraps an error that is thrown while it closes a context. */
    private static String rootMessage(final Throwable error) {
        return error instanceof AssertionError || error.getCause() == null
                ? String.valueOf(error.getMessage())
                : rootMessage(error.getCause());
    }

    /** A thread that ends with an uncaught error on request. */
    private static final class Worker {
        private final CompletableFuture<Void> request = new CompletableFuture<>();
        private final Thread thread = new Thread(
                () -> {
                    request.join();
                    throw new InternalError("fault");
                },
                "worker");

        Worker() {
            thread.start();
        }

        void fail() throws InterruptedException {
            request.complete(null);
            thread.join();
        }
    }

    @Execution(ExecutionMode.CONCURRENT)
    static class SideBySide {
        private static final CompletableFuture<Void> WAITING = new CompletableFuture<>();
        private static final CompletableFuture<Void> THROWN = new CompletableFuture<>();

        @Test
        void waiting() {
            await().until(() -> !WAITING.complete(null) && THROWN.isDone());
        }

        @Test
        void throwing() throws Exception {
            WAITING.get(1, TimeUnit.MINUTES);
            new Worker().fail();
            THROWN.complete(null);
        }
    }

    static class Indirect {
        private final CompletableFuture<Worker> worker =
                CompletableFuture.supplyAsync(Worker::new, task -> new Thread(task).start());

        @Test
        void idle() throws InterruptedException {
            worker.join().fail();
        }
    }

    static class Expecting {
        @Test
        void expected() throws InterruptedException {
            ThreadErrors.expect(InternalError.class);
            new Worker().fail();
        }

        @Test
        void another() throws InterruptedException {
            ThreadErrors.expect(StackOverflowError.class);
            new Worker().fail();
        }
    }

    static class Outliving {
        private static Worker worker;

        @Test
        void starting() {
            worker = new Worker();
        }

        @AfterAll
        static void failLate() throws InterruptedException {
            worker.fail();
        }
    }

    @Order(1)
    static class Sharing {
        private static Worker worker;

        @Test
        void starting() {
            worker = new Worker();
        }
    }

    @Order(2)
    static class Bystander {
        @Test
        void using() throws InterruptedException {
            Sharing.worker.fail();
        }
    }
}
