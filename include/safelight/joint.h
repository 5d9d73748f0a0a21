/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Joint letters: "I sign once at least 50 do". Names are sealed in a page, counted by anybody, and
 * printed only if enough remain. Part of the public face; include it besides safelight.h.
 */
#ifndef SAFELIGHT_JOINT_H
#define SAFELIGHT_JOINT_H

#include <safelight.h>

/* ---- letter and page ---- */

struct sl_joint_make {
    struct sl_home_at at; /* a production of its own, with trustees and one locker */
    const char *text;     /* a file; "-": standard input */
    unsigned names;       /* it is printed with so many or more: 2 to 1000 */
    const char *out;      /* folder, made where it is missing */
    bool dry_run;
};
struct sl_joint_made {
    struct sl_said_letter letter; /* LETTER.txt, and who has signed it */
    char locker[65];
    char voice_digits[SL_DIGITS_TEXT];
    char page[4097]; /* letter.html; "" until enough have signed */
    char page_digits[SL_DIGITS_TEXT];
    char page_sha256[65];
};
/* Write LETTER.txt and VOICE.txt, and ask the trustees; whoever runs it again collects their
 * signatures. SL_OK: letter.html is written, by which people sign. SL_E_RETRY: signatures are
 * missing. SL_E_REFUSED: the production is not one for a letter, or its locker is open here.
 * SL_E_MISSING: this program was built without the page. No file is ever written over. */
sl_rc sl_make_joint_letter(struct sl *sl, const struct sl_joint_make *job,
                           struct sl_joint_made *ret, struct sl_err *err);

/* ---- counting, without a home ---- */

#define SL_JOINT_NAMES_MAX 10000u     /* sealed names in one folder */
#define SL_JOINT_FILE_MAX  (1u << 27) /* bytes of a file that is searched for them */

struct sl_joint_count {
    const char *folder; /* sealed names in files of any name, and in folders beneath */
    const char *letter; /* NULL: LETTER.txt in that folder */
    const char *voice;  /* that was given before; NULL: the VOICE.txt beside the letter, if any */
};
struct sl_joint_counted {
    unsigned promised; /* 0: the folder was not counted */
    unsigned sealed;   /* names, each once */
    unsigned copies;   /* of these, besides */
    unsigned damaged;  /* sealed texts that are cut or changed, or no names: each is told of */
    unsigned others;   /* files in which nothing sealed was found: likewise */
    char sha256[65];   /* of the letter */
    char voice_digits[SL_DIGITS_TEXT]; /* by which the letter was checked; "": it was not */
};
/* SL_OK: the letter may be opened. SL_E_RETRY: too few names are there. SL_E_REFUSED: the letter is
 * not what the keys of that voice have signed. Nothing is opened. */
sl_rc sl_count_joint_names(struct sl *sl, const struct sl_joint_count *job,
                           struct sl_joint_counted *ret, struct sl_err *err);

/* ---- asking once more, striking, listing ---- */

enum sl_joint_answer {
    SL_JOINT_WAITS,   /* nobody has asked them yet, or they have not answered */
    SL_JOINT_KEPT,    /* they were asked once more, and said yes */
    SL_JOINT_ANOTHER, /* the same; and they are another person than those whom they are like */
    SL_JOINT_STRUCK,
};
#define SL_JOINT_ID_TEXT 13u
struct sl_joint_line {
    char id[SL_JOINT_ID_TEXT]; /* the same in every run, and it tells nothing of the name */
    const char *name, *reach;  /* plain text: nothing in it acts */
    enum sl_joint_answer answer;
    /* One that may be the same person: one that is kept, where there is such a one. NULL: none. */
    const struct sl_joint_line *like;
    bool twice; /* both are kept: no list is written while they are */
};
struct sl_joint_ids {
    const char *const *at; /* each the beginning of an id, 4 digits or more */
    size_t count;
};
struct sl_joint_names {
    struct sl_home_at at;                      /* where the locker is open */
    const char *folder, *letter;               /* as above */
    struct sl_joint_ids keep, another, strike; /* all of these are noted in the home, or none */
    bool strike_rest;                          /* then all who still wait are struck */
    /* Asked of each who waits or is kept twice, while enough remain; the answer is noted at once.
     * NULL: nobody is asked. */
    sl_rc (*ask)(void *who, const struct sl_joint_line *line, enum sl_joint_answer *ret,
                 struct sl_err *err);
    /* Shown every name in the end, sorted. May be NULL. */
    sl_rc (*each)(void *who, const struct sl_joint_line *line, struct sl_err *err);
    void *who;
    const char *out; /* write the list there; NULL: none is written */
};
struct sl_joint_named {
    struct sl_joint_counted counted;
    bool opened;       /* the rest is filled in */
    unsigned strange;  /* sealed names that do not open, or are for another letter: told of */
    unsigned repeated; /* ... that say word for word what another one says */
    unsigned waiting, kept, twice, struck; /* every other one is one of these */
    bool written;
};
/* SL_E_RETRY: too few are there to be opened; or, with `out`, somebody waits or is kept twice.
 * SL_E_REFUSED: too few remain, and nobody is printed; or the locker is not open here. */
sl_rc sl_open_joint_names(struct sl *sl, const struct sl_joint_names *job,
                          struct sl_joint_named *ret, struct sl_err *err);

#endif
