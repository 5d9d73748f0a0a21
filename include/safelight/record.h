/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The record: what was done to people, and what people said. Told where it happened, by who cannot
 * read it again there; sorted abroad, and shown one by one. Part of the public face; include
 * <safelight.h>.
 */
#ifndef SAFELIGHT_RECORD_H
#define SAFELIGHT_RECORD_H

#include <safelight.h>

#define SL_RECORD_ID_TEXT 33u    /* 32 hex digits and NUL */
#define SL_RECORD_DAY     11u    /* "2026-05-14" and NUL */
#define SL_RECORD_TEXT    49153u /* bytes of a text and NUL */

/* ---- telling ---- */

struct sl_record_add {
    struct sl_home_at at;
    const char *locker;       /* NULL: the only one, or "notes" */
    const char *const *files; /* texts, pictures, sound, film, or what the page made; "-": what is
                                 typed */
    size_t file_count;
    /* Who alone may open it: "trustees", t of whom open this one text and no other, or the file of
     * a person's card; NULL: who reads the locker. */
    const char *reader;
    const char *about;  /* the id of what this adds to: all of it; a home that reads: six digits */
    const char *memory; /* a folder whose files live in memory alone, or NULL */
    bool typed;         /* standard input is a terminal, which cuts long lines */
};
struct sl_record_added {
    char id[SL_RECORD_ID_TEXT];
    uint64_t text_bytes;
    unsigned files; /* that came with it */
    bool waits;     /* no keeper has the text yet */
};
/* Told of each text that is safe: of several sealed files each is one. */
typedef sl_rc sl_record_each_added(void *who, const struct sl_record_added *one,
                                   struct sl_err *err);
/* SL_E_UNSAFE: sealed here, and no keeper has it yet. Where files did not get through the error
 * says so, and how to add them again: the text, which was told before, is safe. */
sl_rc sl_record_tell(struct sl *sl, const struct sl_record_add *job, sl_record_each_added *each,
                     void *who, struct sl_err *err);

/* Read a text ("-": standard input) as it would be told. SL_E_USAGE: it is none, or too long. */
sl_rc sl_record_text(struct sl *sl, const char *path, char ret[SL_RECORD_TEXT], struct sl_err *err);

/* ---- reading and sorting ---- */

struct sl_record_file {
    const char *name;   /* "1.jpg" */
    const char *sha256; /* hex */
    uint64_t bytes;
    bool there; /* the roll that has it is whole */
    bool shut;  /* else: it is of a statement, and may lie in a locker that is not open here */
};
struct sl_record_sorted {     /* words that nobody said are "" */
    const char *date, *until; /* first and last day, "2026-05-14" */
    const char *act;          /* a word of sl_record_act(), or one that is newer */
    const char *who;          /* to whom: aliases */
    const char *heard;        /* "self", "colleague", "public", "unheard" */
    const char *may;          /* who may see it: "court", "fund", "court,fund"; ",files" behind
                                 "fund": it may have copies without metadata, too */
    const char *summary;
};
struct sl_record_line {
    const char *id;
    const char *about;  /* the id of what it adds to, or "" */
    const char *text;   /* as it was written */
    const char *locker; /* that it was told to */
    const char *author; /* alias of who wrote the entry: a kit, say */
    int64_t day;        /* on which that was, by its own word: seconds since 1970 */
    int64_t dated;      /* since when two authorities know it; 0: they do not */
    bool sorted;        /* somebody has */
    /* Somebody else wrote another text under the same id: this one does not leave, unless it
     * was sorted by its whole name, or before the other was written. */
    bool twice;
    bool believed; /* its author may write, and was not taken back */
    struct sl_record_sorted as;
    const struct sl_record_file *files;
    size_t file_count;
    /* A date that this home cannot verify, because it does not trust the root certificate of an
     * authority. It may be forged. 0: there is none, or `dated` is earlier. */
    int64_t dated_unchecked;
};
typedef sl_rc sl_record_each(void *who, const struct sl_record_line *line, struct sl_err *err);

/* Every text that this home can read, oldest first; *shut counts those that it cannot. */
sl_rc sl_record_list(struct sl *sl, const struct sl_home_at *at, sl_record_each *each, void *who,
                     uint64_t *shut, struct sl_err *err);
/* One of them, by the beginning of its id; its files go to the folder `out`, where that is named.
 */
sl_rc sl_record_show(struct sl *sl, const struct sl_home_at *at, const char *id, const char *out,
                     sl_record_each *each, void *who, struct sl_err *err);

/* Show the text, and have somebody fill in what is known: *as begins with what was said before, and
 * is written anew as a whole. Its texts outlive the call. */
typedef sl_rc sl_record_ask(void *who, const struct sl_record_line *line,
                            struct sl_record_sorted *as, struct sl_err *err);
sl_rc sl_record_sort(struct sl *sl, const struct sl_home_at *at, const char *id, sl_record_ask *ask,
                     void *who, struct sl_err *err);

struct sl_record_sorting {
    struct sl_home_at at;
    const char *id;
    sl_record_ask *ask;
    void *who;
    /* The consent, if it is known beforehand; else NULL. With it a withdrawal is written even if no
     * keeper that answers has the text. */
    const char *may;
};
/* The same. Of both: SL_E_RETRY where consent is withdrawn, and at most half of the keepers have
 * the withdrawal. */
sl_rc sl_record_sort_as(struct sl *sl, const struct sl_record_sorting *job, struct sl_err *err);

/* ---- dated ---- */

struct sl_record_dated {
    unsigned texts; /* on the page that was signed; 0: all had a date */
    unsigned left;  /* that had no room on it: date again */
    int64_t since;  /* when the second authority signed; 0: there is one alone */
    char by[33];    /* the last that did */
};
/* Have authorities sign that what was told exists, and tell them nothing of it. SL_E_RETRY: none
 * has, or one alone. */
sl_rc sl_record_date(struct sl *sl, const struct sl_home_at *at, struct sl_record_dated *ret,
                     struct sl_err *err);

/* ---- shown to others ---- */

struct sl_record_export {
    struct sl_home_at at;
    const char *const *ids; /* beginnings; none: all that its authors have allowed */
    size_t id_count;
    bool court;       /* their words and files; else summaries, for a fund, a festival, the press */
    const char *card; /* one file that is sealed to its holder; NULL: a folder */
    const char *out;  /* that file, or a new folder */
    bool files;       /* for a fund: copies without metadata, where their author allows them */
    const char *memory; /* where these are made: a folder whose files live in memory alone */
    bool incomplete; /* export although a withdrawal of consent may be unseen, and say so in it */
};
struct sl_record_exported {
    unsigned texts, files;
    unsigned left_out; /* that nobody has allowed to be shown */
    unsigned undated;  /* texts and files in it that two authorities have not dated */
    unsigned silent;   /* keepers that did not answer; warnings name them */
    unsigned amended;  /* texts in it with an addition or correction that is not sorted yet */
    bool incomplete;
};
/* SL_E_REFUSED: one that was named stays here by its author's word, or all do. SL_E_RETRY: fewer
 * than half of the keepers answer, or a known entry is at none of them. Nothing is written then. */
sl_rc sl_record_hand_out(struct sl *sl, const struct sl_record_export *job,
                         struct sl_record_exported *ret, struct sl_err *err);

/* ---- an export, verified ---- */

#define SL_RECORD_SIGNER_TEXT 512u

struct sl_record_verify {
    const char *folder;
    const char *roots; /* a file of root certificates (PEM) besides the system's, or NULL */
};
struct sl_record_timestamp {
    int64_t time;                       /* seconds since 1970, as signed */
    char signer[SL_RECORD_SIGNER_TEXT]; /* the certificate's subject (RFC 2253), printable ASCII */
};
enum sl_record_result { SL_RECORD_UNALTERED, SL_RECORD_UNPROVED, SL_RECORD_WRONG };
struct sl_record_finding {
    const char *path; /* "1/text", "1/2.jpg", "index.html"; '?' replaces each unusual byte */
    enum sl_record_result result;
    const char *reason;    /* "" if it is unaltered; only then are the following members set */
    const char *statement; /* the signed id of the statement that it belongs to */
    bool summary;          /* a reviewer wrote it, not the author */
    const struct sl_record_timestamp *timestamps; /* one for each authority, two at least */
    size_t timestamp_count;
};
typedef sl_rc sl_record_each_finding(void *who, const struct sl_record_finding *finding,
                                     struct sl_err *err);
struct sl_record_verified {
    uint64_t unaltered, unproved, wrong; /* findings */
    bool incomplete;                     /* the export calls itself so; that is not signed */
};
/* Check an export without a home or a network. SL_E_BROKEN: a finding is SL_RECORD_WRONG; *ret is
 * filled then, too. SL_E_USAGE: no such folder, or job->roots is unusable or inside it. */
sl_rc sl_record_verify(struct sl *sl, const struct sl_record_verify *job,
                       sl_record_each_finding *each, void *who, struct sl_record_verified *ret,
                       struct sl_err *err);

/* What may have been done, one after the other; NULL past the end. */
struct sl_record_act {
    const char *word; /* stable: "arrest" */
    const char
        *code; /* of HURIDOCS' vocabulary for human rights violations; "" where it has none */
    const char *says; /* in the person's language */
};
bool sl_record_act_at(size_t index, struct sl_record_act *ret);

/* A day, a month or a year as people write it ("1405-02-24", in any digits, "2026-05"): its first
 * day and its last. Years from 1300 to 1499 are Solar Hijri. SL_E_USAGE: it is none. */
sl_rc sl_record_days(const char *typed, char first[SL_RECORD_DAY], char last[SL_RECORD_DAY],
                     struct sl_err *err);
/* By how many days `day` ("2026-05-14") is in the future, by this machine's clock. 0 or less: the
 * day has begun in some time zone. */
sl_rc sl_record_days_ahead(struct sl *sl, const char *day, long *ret, struct sl_err *err);
/* `day` in the Solar Hijri calendar: "1405-02-24"; "" where `day` is none. */
void sl_record_solar(const char *day, char ret[SL_RECORD_DAY]);

#endif
