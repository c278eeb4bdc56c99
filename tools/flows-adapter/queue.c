/*
 * A queue of reports from one thread to another, which the interface lets an engine bring in place of the harness's.
 * Its memory is touched before the clock starts, and reports are published a batch at a time.
 */
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "harness.h"

/* Each group of fields has a cache line of its own. */
struct queue {
    _Alignas(64) uint64_t written, limit;
    _Alignas(64) _Atomic uint64_t published;
    _Alignas(64) _Atomic uint64_t drained;
    _Alignas(64) uint64_t mask;
    _Alignas(64) struct report reports[];
};

static void *create(const uint32_t capacity)
{
    uint64_t size = 1;
    while (size < capacity) {
        size *= 2;
    }
    const size_t bytes = sizeof(struct queue) + size * sizeof(struct report);
    struct queue *queue = aligned_alloc(_Alignof(struct queue), bytes);
    if (queue) {
        memset(queue, 0, bytes);
        queue->mask = size - 1;
    }
    return queue;
}

static void flush(void *handle)
{
    struct queue *queue = handle;
    atomic_store_explicit(&queue->published, queue->written, memory_order_release);
}

static int push(void *handle, const struct report *report)
{
    struct queue *queue = handle;
    if (queue->written == queue->limit) {
        flush(queue);
        queue->limit = atomic_load_explicit(&queue->drained, memory_order_acquire) + queue->mask + 1;
        if (queue->written == queue->limit) {
            return 0;
        }
    }
    queue->reports[queue->written++ & queue->mask] = *report;
    return 1;
}

static uint32_t drain(void *handle, struct report *reports, const uint32_t most)
{
    struct queue *queue = handle;
    const uint64_t first = atomic_load_explicit(&queue->drained, memory_order_relaxed);
    const uint64_t waiting = atomic_load_explicit(&queue->published, memory_order_acquire) - first;
    const uint32_t count = waiting < most ? waiting : most;
    for (uint32_t i = 0; i < count; i++) {
        reports[i] = queue->reports[(first + i) & queue->mask];
    }
    atomic_store_explicit(&queue->drained, first + count, memory_order_release);
    return count;
}

const struct transport *engine_get_transport(void)
{
    static const struct transport transport = {create, push, drain, flush, free};
    return &transport;
}
