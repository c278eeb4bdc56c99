package io.unidatum.exchange.simulator.world;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Loads the exchange, Aeron and Agrona with their system calls redirected to the simulation. */
public final class Rewriter extends ClassLoader {
    private static final String HERE = "io/unidatum/exchange/simulator/world/";
    private static final List<String> SIMULATED = List.of("io.unidatum.", "io.aeron.", "org.agrona.");
    private static final List<String> STAND_INS = List.of(
            "Clocks",
            "Threads",
            "Disks",
            "Sockets",
            "Sockets$Selectors",
            "Surroundings",
            "ConsensusMessages",
            "SlowEntry");
    private static final Set<String> DUTY_CYCLES =
            Set.of("org/agrona/concurrent/AgentRunner.doWork", "io/unidatum/exchange/runtime/duty/DriverLoop.cycle");

    private final Map<String, String> standIns = new HashMap<>();
    private final Map<String, Object> removable;

    /**
     * Creates a loader.
     *
     * @param removable maps methods, as {@code package.Class.method}, to the boolean or long that each returns
     *     while it is among {@link World#removedMethods}.
     */
    public Rewriter(final Map<String, Object> removable) {
        super(Rewriter.class.getClassLoader());
        this.removable = removable;
        STAND_INS.forEach(name -> readStandIns(HERE + name));
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (SIMULATED.stream().noneMatch(name::startsWith)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            final Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            final String path = name.replace('.', '/');
            final byte[] original = read(path);
            if (original == null) {
                throw new ClassNotFoundException(name);
            }
            final byte[] code = path.startsWith(HERE) ? original : rewrite(path, original);
            return defineClass(name, code, 0, code.length);
        }
    }

    private byte[] read(final String path) {
        try (InputStream in = getParent().getResourceAsStream(path + ".class")) {
            return in == null ? null : in.readAllBytes();
        } catch (final IOException ex) {
            throw new UncheckedIOException(ex);
        }
    }

    /** Reads the annotations from bytecode. Reflection would load classes before all replacements are known. */
    private void readStandIns(final String holder) {
        visitMethods(new ClassReader(read(holder)), null, (name, descriptor, next) -> new MethodVisitor(Opcodes.ASM9) {
            @Override
            public AnnotationVisitor visitAnnotation(final String annotation, final boolean isVisible) {
                return new AnnotationVisitor(Opcodes.ASM9) {
                    @Override
                    public void visit(final String element, final Object value) {
                        final Object owner = value instanceof Type type ? type.getInternalName() : value;
                        standIns.put(owner + "." + name + descriptor, holder);
                    }
                };
            }
        });
    }

    private byte[] rewrite(final String path, final byte[] original) {
        final ClassReader reader = new ClassReader(original);
        final ClassWriter writer = new ClassWriter(reader, 0);
        visitMethods(reader, writer, (name, descriptor, next) -> new Redirection(path, name, next));
        return writer.toByteArray();
    }

    private static void visitMethods(final ClassReader reader, final ClassWriter writer, final Methods methods) {
        final ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                    final int access, final String name, final String type, final String generic, final String[] ex) {
                return methods.visitor(name, type, super.visitMethod(access, name, type, generic, ex));
            }
        };
        reader.accept(visitor, 0);
    }

    /** Returns the simulation's replacement for a method, or null if it has none. */
    private Handle standIn(final boolean isStatic, final String owner, final String name, final String descriptor) {
        final String type = isStatic ? descriptor : "(L" + owner + ';' + descriptor.substring(1);
        final String holder = standIns.get(owner + '.' + name + type);
        return holder == null ? null : new Handle(Opcodes.H_INVOKESTATIC, holder, name, type, false);
    }

    private interface Methods {
        MethodVisitor visitor(String name, String descriptor, MethodVisitor next);
    }

    private final class Redirection extends MethodVisitor {
        private static final String KILLED = HERE + "Scheduler$Killed";
        private static final String SOCKET = "java/net/DatagramSocket";
        private static final String SIMULATED_SOCKET = HERE + "Sockets$Plain";

        private final Label start = new Label();
        private final Label end = new Label();
        private final String method;
        private final boolean isDutyCycle;
        private final boolean isConstructor;
        private boolean hasHandlers;

        Redirection(final String owner, final String name, final MethodVisitor next) {
            super(Opcodes.ASM9, next);
            method = owner.replace('/', '.') + '.' + name;
            isDutyCycle = DUTY_CYCLES.contains(owner + '.' + name);
            isConstructor = name.equals("<init>");
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitLabel(start);
            if (removable.containsKey(method)) {
                final Label body = new Label();
                super.visitLdcInsn(method);
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, HERE + "World", "isRemoved", "(Ljava/lang/String;)Z", false);
                super.visitJumpInsn(Opcodes.IFEQ, body);
                super.visitLdcInsn(removable.get(method));
                super.visitInsn(removable.get(method) instanceof Long ? Opcodes.LRETURN : Opcodes.IRETURN);
                super.visitLabel(body);
                super.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
                // Insert a NOP, because the original body may begin with a stack map frame and two frames cannot share
                // an offset.
                super.visitInsn(Opcodes.NOP);
            }
        }

        /** Makes a kill bypass every catch and finally block, because a killed process runs no cleanup. */
        @Override
        public void visitTryCatchBlock(final Label from, final Label to, final Label handler, final String type) {
            if (!hasHandlers && !isConstructor) {
                hasHandlers = true;
                super.visitTryCatchBlock(start, end, end, KILLED);
            }
            super.visitTryCatchBlock(from, to, handler, type);
        }

        @Override
        public void visitMaxs(final int maxStack, final int maxLocals) {
            if (hasHandlers) {
                super.visitLabel(end);
                super.visitFrame(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {KILLED});
                super.visitInsn(Opcodes.ATHROW);
            }
            super.visitMaxs(maxStack + 2, maxLocals);
        }

        @Override
        public void visitTypeInsn(final int opcode, final String type) {
            super.visitTypeInsn(opcode, opcode == Opcodes.NEW && type.equals(SOCKET) ? SIMULATED_SOCKET : type);
        }

        @Override
        public void visitMethodInsn(
                final int opcode, final String owner, final String name, final String type, final boolean isInterface) {
            if (isDutyCycle && name.equals("idle")) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HERE + "Threads", "endOfCycle", "()V", false);
            }
            final Handle standIn = standIn(opcode == Opcodes.INVOKESTATIC, owner, name, type);
            if (standIn != null) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, standIn.getOwner(), name, standIn.getDesc(), false);
            } else if (name.equals("<init>") && owner.equals(SOCKET)) {
                super.visitMethodInsn(opcode, SIMULATED_SOCKET, name, type, false);
            } else if (name.equals("<init>") && owner.equals("java/util/Random") && type.equals("()V")) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, HERE + "Clocks", "seed", "()J", false);
                super.visitMethodInsn(opcode, owner, name, "(J)V", false);
            } else {
                super.visitMethodInsn(opcode, owner, name, type, isInterface);
            }
        }

        /** Redirects method references, such as {@code System::nanoTime}. */
        @Override
        public void visitInvokeDynamicInsn(
                final String name, final String type, final Handle bootstrap, final Object... arguments) {
            final Object[] redirected = arguments.clone();
            for (int i = 0; i < arguments.length; i++) {
                if (arguments[i] instanceof Handle to) {
                    final Handle standIn =
                            standIn(to.getTag() == Opcodes.H_INVOKESTATIC, to.getOwner(), to.getName(), to.getDesc());
                    redirected[i] = standIn == null ? to : standIn;
                }
            }
            super.visitInvokeDynamicInsn(name, type, bootstrap, redirected);
        }
    }
}
