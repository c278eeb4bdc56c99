/*
 * The exchange's order book behind the C interface of github.com/flash1-dev/matching-engine-benchmark (at 41656c8).
 *
 * It starts a JVM, hands messages to HarnessAdapter.java in batches, and pushes the reports into the queue that the
 * harness names. The book takes the messages of a batch one by one, and looks at none ahead.
 */
#include <jni.h>
#include <stdio.h>
#include <stdlib.h>

#include "harness.h"

/* Ours: Flow.java and ReportLog.java describe the words. */
enum { STRIDE = 4, KIND_CANCEL = 2, KIND_REPLACE = 5, TYPE_MASK = 7, SELL_SHIFT = 3, NUMBER_SHIFT = 4 };

/* Messages and reports of a batch stay in the processor's cache. */
enum { BATCH = 512 };
enum { WARM_UPS = 4 };

static JNIEnv *java;
static jobject adapter;
static jlongArray batch;
static jmethodID play, reports, best_price, quantity_at;
static const struct transport *transport;
static void *queue;

static void require(const int holds, const char *what)
{
    if (!holds || (*java)->ExceptionCheck(java)) {
        fprintf(stderr, "exchange adapter: cannot %s\n", what);
        if (java) {
            (*java)->ExceptionDescribe(java);
        }
        abort();
    }
}

static jmethodID method(const jclass type, const char *name, const char *signature)
{
    const jmethodID id = (*java)->GetMethodID(java, type, name, signature);
    require(id != NULL, "find a method of HarnessAdapter");
    return id;
}

void engine_init(const uint64_t nonce, const struct transport *harness_transport, void *harness_queue)
{
    (void)nonce;
    transport = harness_transport;
    queue = harness_queue;

    /* The compiler's threads inherit the matcher's core: with -Xbatch they are done when the warm-up is. */
    JavaVMOption options[] = {
        {.optionString = "-Djava.class.path=" CLASS_PATH},
        {.optionString = "-Xbatch"},
        {.optionString = "-Xms128m"},
        {.optionString = "-XX:+UseSerialGC"},
        {.optionString = "-XX:+AlwaysPreTouch"},
        {.optionString = "-XX:+UseTransparentHugePages"},
    };
    JavaVMInitArgs arguments = {JNI_VERSION_10, sizeof options / sizeof *options, options, JNI_FALSE};
    JavaVM *jvm;
    require(JNI_CreateJavaVM(&jvm, (void **)&java, &arguments) == JNI_OK, "start a JVM");

    const jclass type = (*java)->FindClass(java, "io/unidatum/exchange/benchmarks/book/HarnessAdapter");
    require(type != NULL, "find HarnessAdapter in " CLASS_PATH);
    play = method(type, "play", "(I)I");
    reports = method(type, "reports", "()[J");
    best_price = method(type, "bestPrice", "(Z)J");
    quantity_at = method(type, "quantityAt", "(ZJ)J");
    batch = (*java)->NewLongArray(java, BATCH * STRIDE);
    adapter = (*java)->NewObject(java, type, method(type, "<init>", "([JI)V"), batch, WARM_UPS);
    require(adapter != NULL, "create the book");
}

static void put_messages(const struct message *messages, const uint32_t count)
{
    /* By table, since the processor cannot guess the next message's type. A new order's kind is its IOC flag. */
    static const uint8_t kinds[][2] = {{0, 1}, {KIND_CANCEL, KIND_CANCEL}, {KIND_REPLACE, KIND_REPLACE}};
    jlong *const words = (*java)->GetPrimitiveArrayCritical(java, batch, NULL);
    for (uint32_t i = 0; i < count; i++) {
        const struct order *order = &messages[i].order;
        jlong *const word = words + i * STRIDE;
        word[0] = kinds[messages[i].type][order->immediate & 1] | (order->sell & 1) << SELL_SHIFT;
        word[1] = (jlong)order->id;
        word[2] = order->price;
        word[3] = order->quantity;
    }
    (*java)->ReleasePrimitiveArrayCritical(java, batch, words, 0);
}

static void push_reports(const struct message *messages, const jint count)
{
    const jlongArray array = (*java)->CallObjectMethod(java, adapter, reports);
    jlong *const words = (*java)->GetPrimitiveArrayCritical(java, array, NULL);
    for (const jlong *word = words; word < words + count * STRIDE; word += STRIDE) {
        const uint8_t type = word[0] & TYPE_MASK;
        const struct report report = {
            .type = type,
            .sell = word[0] >> SELL_SHIFT & 1,
            .sequence = messages[(uint32_t)word[0] >> NUMBER_SHIFT].order.sequence,
            .id = word[1],
            .price = word[2],
            .quantity = (uint64_t)word[0] >> 32,
            .maker = word[3],
            .taker = type == REPORT_TRADE ? word[1] : 0,
        };
        while (!transport->push(queue, &report)) {
        }
    }
    transport->flush(queue);
    (*java)->ReleasePrimitiveArrayCritical(java, array, words, JNI_ABORT);
    (*java)->DeleteLocalRef(java, array);
}

void engine_on_batch(const struct message *messages, const uint32_t count)
{
    for (uint32_t first = 0; first < count; first += BATCH) {
        const uint32_t size = count - first < BATCH ? count - first : BATCH;
        put_messages(messages + first, size);
        const jint answers = (*java)->CallIntMethod(java, adapter, play, (jint)size);
        require(1, "play a batch");
        push_reports(messages + first, answers);
    }
}

void engine_on_new_order(const struct order *order)
{
    engine_on_batch(&(struct message){MESSAGE_NEW, *order}, 1);
}

void engine_on_cancel(const uint64_t *id_and_sequence)
{
    engine_on_batch(&(struct message){MESSAGE_CANCEL, {.id = id_and_sequence[0], .sequence = id_and_sequence[1]}}, 1);
}

void engine_on_modify(const struct order *order)
{
    engine_on_batch(&(struct message){MESSAGE_MODIFY, *order}, 1);
}

int64_t engine_query_best_bid(void)
{
    return (*java)->CallLongMethod(java, adapter, best_price, JNI_FALSE);
}

int64_t engine_query_best_ask(void)
{
    return (*java)->CallLongMethod(java, adapter, best_price, JNI_TRUE);
}

uint64_t engine_query_depth_at(const int64_t price, const uint8_t sell)
{
    return (*java)->CallLongMethod(java, adapter, quantity_at, (jboolean)sell, (jlong)price);
}

/* Every report has been pushed when the call that caused it returns. */
void engine_flush(void) {}

/* The JVM ends with the process. */
void engine_shutdown(void) {}
