/* The records of the benchmark's interface, as far as the adapter uses them. */
#include <stdint.h>

enum { MESSAGE_NEW, MESSAGE_CANCEL, MESSAGE_MODIFY };
enum { REPORT_TRADE = 1 };

/* Of a cancel only id and sequence are set. */
struct order {
    uint64_t id, sequence;
    int64_t price;
    uint32_t quantity;
    uint8_t sell, immediate;
};

struct message {
    uint8_t type;
    struct order order;
};

struct report {
    uint8_t type, sell;
    uint64_t sequence, id;
    int64_t price;
    uint32_t quantity;
    uint64_t maker, taker, unused;
};

struct transport {
    void *(*create)(uint32_t capacity);
    int (*push)(void *queue, const struct report *report);
    uint32_t (*drain)(void *queue, struct report *reports, uint32_t most);
    void (*flush)(void *queue);
    void (*destroy)(void *queue);
};

_Static_assert(sizeof(struct message) == 40 && sizeof(struct report) == 64, "the sizes that the harness has");
