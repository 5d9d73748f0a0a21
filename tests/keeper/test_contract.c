/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The contract of keepers (contract.h), run against folders; and against keepers that lie, each of
 * which must be caught at the promise that it breaks, or the suite proves nothing.
 */
#include "keeper/contract.h"

struct place {
    const char *name;
    const char *beneath; /* where its folder is made; NULL: $TMPDIR or /tmp */
};

static const struct place PLACES[] = {
    { "a folder", NULL },
    { "a folder in memory", "/dev/shm" },
};

static void try_place(const struct place *place, const struct promise *p, size_t number)
{
    char folder[FOLDER_TEXT], name[128];
    struct world w = { .url = folder, .labels = "" };

    if (place->beneath != NULL && access(place->beneath, W_OK) != 0) {
        check_failures = 0;
        check_skip("no such place on this machine");
        (void)snprintf(name, sizeof name, "keeper__%s (%s)", p->name, place->name);
        check_say(name, number);
        return;
    }
    folder_new(place->beneath, folder);
    try_promise_of(place->name, p, &w, number);
    folder_remove(folder);
}

/* Each lie, and the promise that it breaks first of all. */
static const struct {
    enum lie lie;
    const char *gives;
    const char *(*breaks)(const struct world *);
} LIES[] = {
    { LIE_FLIP, "a flipped bit", gives_back_what_was_put },
    { LIE_HIDE, "hidden objects", gives_back_what_was_put },
    { LIE_SWAP, "swapped objects", gives_back_what_was_put },
    { LIE_OLD, "an old state", gives_back_what_was_put },
    { LIE_LONGER, "longer ones", lists_every_object_of_a_kind_once },
    { LIE_SHORTER, "shorter ones", lists_every_object_of_a_kind_once },
    { LIE_STALL, "no answer", gives_back_what_was_put },
    { LIE_FORGET, "forgotten objects", proves_what_it_holds_and_nothing_else },
};
#define LIES_COUNT (sizeof LIES / sizeof *LIES)

static void try_lie(size_t which, size_t number)
{
    char folder[FOLDER_TEXT], name[128];
    struct world w = { .url = folder, .labels = "", .lie = LIES[which].lie };

    check_failures = 0;
    check_why_skipped = NULL;
    folder_new(NULL, folder);
    for (size_t i = 0; i < PROMISE_COUNT; i++) {
        if (PROMISES[i].kept != LIES[which].breaks)
            continue;
        const char *broken = try_promise(&PROMISES[i], w);
        printf("# %s: %s\n", PROMISES[i].name, broken != NULL ? broken : "kept");
        CHECK(broken != NULL && strcmp(broken, NOT_REACHED) != 0);
    }
    folder_remove(folder);
    (void)snprintf(name, sizeof name, "contract__catches_a_keeper_that_gives_%s",
                   LIES[which].gives);
    check_say(name, number);
}

int main(void)
{
    size_t number = 0;
    int bad = 0;

    _Static_assert(LIES_COUNT == LIE_COUNT - 1, "every lie is tried");
    if (sl_crypto_init(sl_os_real(), NULL) != SL_OK)
        return EXIT_FAILURE;
    printf("1..%zu\n", sizeof PLACES / sizeof *PLACES * PROMISE_COUNT + LIES_COUNT);
    for (size_t i = 0; i < sizeof PLACES / sizeof *PLACES; i++) {
        for (size_t p = 0; p < PROMISE_COUNT; p++) {
            try_place(&PLACES[i], &PROMISES[p], ++number);
            bad |= check_failures;
        }
    }
    for (size_t i = 0; i < LIES_COUNT; i++) {
        try_lie(i, ++number);
        bad |= check_failures;
    }
    return bad ? EXIT_FAILURE : EXIT_SUCCESS;
}
