/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What befalls disks and machines in the hunt (test_in_hunt.c), and how it is told; and the numbers
 * that whoever starts it may set.
 */
#pragma once

#include <stdint.h>
#include <stdlib.h>

#include "check.h"

enum what {
    FAILS,   /* a call fails */
    SHORT,   /* a read or write does one byte only */
    FULL,    /* no room from here on */
    PULLED,  /* the disk is gone from here on ... */
    PLUGGED, /* ... and back */
    STICKS,  /* nothing leaves the page cache any more */
    TORN,    /* what is synced next reaches the medium by half */
    FLIPS,   /* the next read has a bit wrong, and so has the page cache */
    KILLED,  /* the process ends */
    CUT,     /* the power goes */
    TOUCHED, /* a file of the card is written to */
    ROTS,    /* a file alters on the medium */
    HOLLOW,  /* from here on syncing does nothing, and says that it did */
    ROLLED,  /* the disk is again what it was when this life began */
    WHATS,
};

static const char *const WORDS[WHATS] = { "fails",         "does one byte", "is full",
                                          "is pulled out", "is back",       "sticks",
                                          "tears",         "flips a bit",   "(kill)",
                                          "(power cut)",   "is written to", "rots",
                                          "syncs nothing", "is rolled back" };

struct event {
    enum what what;
    unsigned disk;
    uint64_t at; /* before this call of the life at hand */
    int why;
};

static inline uint64_t hunt_number(const char *name, uint64_t otherwise)
{
    const char *text = getenv(name);

    return text != NULL ? strtoull(text, NULL, 10) : otherwise;
}

/* FIRST counts from SL_SEED, so that another seed gives other worlds where meson sets FIRST too. */
static inline uint64_t hunt_first_seed(void)
{
    return check_seed(1) - 1 + hunt_number("FIRST", 1);
}

/* The number of worlds. The variable `name` changes it only in the long form. */
static inline uint64_t hunt_runs(const char *name, uint64_t long_form, uint64_t short_form)
{
    return check_short_form() ? short_form : hunt_number(name, long_form);
}
