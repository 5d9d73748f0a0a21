/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Testimony of what was done to people. A witness submits it on the spot, and cannot read it again
 * there. It is reviewed abroad, and each testimony can be disclosed separately.
 */
#ifndef SAFELIGHT_TESTIMONY_H
#define SAFELIGHT_TESTIMONY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

#define SL_TESTIMONY_HEX_TEXT 33u    /* 32 hex digits and NUL */
#define SL_DAY_TEXT           11u    /* "2026-05-14" and NUL */
#define SL_TESTIMONY_TEXT     49153u /* maximum bytes of a text, plus NUL */

/* ---- submitting ---- */

struct sl_testimony_submit {
    struct sl_key_location at;
    const char *locker; /* NULL: "notes" */
    /* texts, pictures, sound, video, or the page's output; "-": typed text */
    const char *const *files;
    size_t file_count;
    /* The only party that may decrypt it. "trustees": t of them can decrypt this one text and no
     * other. Otherwise the path of a person's contact file. NULL: everyone who can read the
     * locker. */
    const char *reader;
    /* id of the testimony that this adds to: in full, or six digits in a key folder that can
     * read */
    const char *about;
    const char *memory; /* a folder on a RAM-only file system, or NULL */
    bool typed;         /* standard input is a terminal, which truncates long lines */
};
struct sl_testimony_added {
    char id[SL_TESTIMONY_HEX_TEXT];
    uint64_t text_bytes;
    unsigned files; /* number of attachments */
    bool waits;     /* no keeper has the text yet */
};
/* Called for each testimony once it is safely stored. Each encrypted input file is a separate
 * testimony. */
typedef sl_rc sl_testimony_each_added(void *ctx, const struct sl_testimony_added *one,
                                      struct sl_err *err);
/* Submit testimony. SL_E_UNSAFE: it is encrypted on this machine, but no keeper has it yet. If
 * attachments fail, the error says so and explains how to add them again; the text is submitted
 * first, and is safe. */
sl_rc sl_testimony_submit(struct sl *sl, const struct sl_testimony_submit *job,
                          sl_testimony_each_added *each, void *ctx, struct sl_err *err);

/* Read a text ("-": standard input) in the form in which it would be submitted. SL_E_USAGE: it is
 * not text, or it is too long. */
sl_rc sl_testimony_read_text(struct sl *sl, const char *path, char ret[SL_TESTIMONY_TEXT],
                             struct sl_err *err);

/* ---- reading and reviewing ---- */

struct sl_attachment {
    const char *name;   /* "1.jpg" */
    const char *sha256; /* hex */
    uint64_t bytes;
    bool there; /* the roll that holds it is complete */
    /* if not `there`: it belongs to a statement, and may be in a locker that is locked in this key
     * folder */
    bool locked;
};
struct sl_review {            /* the reviewer's findings; members that were not given are "" */
    const char *date, *until; /* first and last day, "2026-05-14" */
    const char *act;          /* an identifier from sl_abuse_type_at(), or a newer one */
    const char *people;       /* aliases of the people affected */
    const char *heard;        /* "self", "colleague", "public", "unheard" */
    /* consent: "court", "fund" or "court,fund"; ",files" after "fund" also allows the fund copies
     * without metadata */
    const char *may;
    const char *summary;
};
struct sl_testimony_line {
    const char *id;
    const char *about;  /* id of the testimony that it adds to, or "" */
    const char *text;   /* as it was written */
    const char *locker; /* the locker that it was submitted to */
    const char *author; /* alias of the entry's author, such as a kit */
    int64_t day;        /* day of submission, as claimed; seconds since 1970 */
    int64_t timestamp; /* time by which two timestamp authorities had signed it; 0: they have not */
    bool reviewed;     /* it has been reviewed */
    /* Someone else wrote another text with the same id. This one is not exported, unless it was
     * reviewed under its full name or before the other was written. */
    bool twice;
    bool trusted; /* trusted: its author may write, and was not revoked */
    struct sl_review review;
    const struct sl_attachment *files;
    size_t file_count;
    /* A timestamp that this key folder cannot verify, because it does not trust the root
     * certificate of a timestamp authority. It may be forged. 0: there is none, or `timestamp` is
     * earlier. */
    int64_t timestamp_unchecked;
    const char *full_id; /* the id, or ID~FINGERPRINT if another testimony has the same id */
    /* Why an export holds it back: a reason of struct sl_consent_held, or "". */
    const char *held;
    bool ask_again;              /* its recorded consent is in doubt: see sl_review_testimony() */
    bool withdrawal_unconfirmed; /* too few of the keepers that answered have its withdrawal */
};
typedef sl_rc sl_testimony_each(void *ctx, const struct sl_testimony_line *line,
                                struct sl_err *err);

/* List every testimony that this key folder can read, oldest first. *locked counts those that it
 * cannot read. */
sl_rc sl_list_testimony(struct sl *sl, const struct sl_key_location *at, sl_testimony_each *each,
                        void *ctx, uint64_t *locked, struct sl_err *err);
/* Show one testimony, selected by a prefix of its id. If `out` is given, its attachments are
 * written to that folder. */
sl_rc sl_testimony_show(struct sl *sl, const struct sl_key_location *at, const char *id,
                        const char *out, sl_testimony_each *each, void *ctx, struct sl_err *err);

/* Callback that shows a testimony and lets the reviewer fill in what is known. *review starts with
 * the previous review, and is stored again as a whole. Its strings must outlive the call. */
typedef sl_rc sl_review_ask(void *ctx, const struct sl_testimony_line *line,
                            struct sl_review *review, struct sl_err *err);

struct sl_review_job {
    struct sl_key_location at;
    const char *id;
    sl_review_ask *ask;
    void *ctx;
    /* The consent, if it is known beforehand; otherwise NULL. With it, a withdrawal is written even
     * if no reachable keeper has the text. */
    const char *may;
};
/* Review a testimony. *ask_again is set before job->ask is called: the consent depends on a blocked
 * or unconfirmed key (ASK-5). If it is true, the callback must change review->may only for an
 * answer that the reviewer has chosen anew: any other pointer there says that the witness was
 * asked. SL_E_RETRY: consent is withdrawn, and at most half of the keepers have the withdrawal. */
sl_rc sl_review_testimony(struct sl *sl, const struct sl_review_job *job, bool *ask_again,
                          struct sl_err *err);

/* ---- timestamping ---- */

struct sl_timestamped {
    unsigned texts; /* testimonies in the signed batch; 0: all already had a timestamp */
    unsigned left;  /* testimonies that did not fit in the batch: call again */
    int64_t since;  /* when the second timestamp authority signed; 0: only one has */
    char by[33];    /* the last authority that signed */
};
/* Have RFC 3161 timestamp authorities certify that the testimonies exist, without revealing any
 * content. SL_E_RETRY: fewer than two have signed. */
sl_rc sl_timestamp_testimony(struct sl *sl, const struct sl_key_location *at,
                             struct sl_timestamped *ret, struct sl_err *err);

/* ---- exporting ---- */

struct sl_testimony_export {
    struct sl_key_location at;
    const char *const *ids; /* id prefixes; none: everything that the authors have allowed */
    size_t id_count;
    /* export full texts and files; otherwise summaries, for a fund, a festival or the press */
    bool court;
    /* contact file: the export is one file encrypted to that person; NULL: a folder */
    const char *contact;
    const char *out; /* that file, or a new folder */
    bool files;      /* for a fund: include copies without metadata, if their author allows them */
    const char *memory; /* a folder on a RAM-only file system, in which these copies are made */
    /* export even if a withdrawal of consent may have been missed, and note that in the export */
    bool incomplete;
};
struct sl_testimony_exported {
    unsigned texts, files;
    unsigned left_out; /* testimonies without consent to be shown */
    /* exported texts and files that lack timestamps from two authorities */
    unsigned without_timestamp;
    unsigned silent;  /* keepers that did not answer; warnings name them */
    unsigned amended; /* texts that are held back, because an addition is not reviewed yet */
    bool incomplete;
};
/* A testimony that is left out of an export until a trusted reviewer has asked its witness, or has
 * reviewed an addition to it. */
struct sl_consent_held {
    const char *id;     /* its name for sl_review_testimony(): the id, or ID~FINGERPRINT */
    const char *reason; /* "consent-lost"; "undecided" (withdrawal, file); "addition-unreviewed" */
    const char *author; /* alias of the key that is not trusted; "" if it is unknown */
    const char *entry;  /* the ID of that key's entry if it is undecided, or "" */
};
typedef void sl_consent_each_held(void *ctx, const struct sl_consent_held *held);
/* Export testimonies. SL_E_REFUSED: the author has not allowed the export of a named testimony, or
 * none may be exported. SL_E_RETRY: fewer than half of the keepers answer, or an entry that is
 * known to exist is at none of them. Nothing is written in these cases. `each` is called before
 * anything is written, also if the export is then refused. It may be NULL. */
sl_rc sl_testimony_export(struct sl *sl, const struct sl_testimony_export *job,
                          sl_consent_each_held *each, void *ctx, struct sl_testimony_exported *ret,
                          struct sl_err *err);

/* ---- verifying an export ---- */

#define SL_AUTHORITY_TEXT 512u

struct sl_export_verify {
    const char *folder;
    const char *roots; /* a file of root certificates (PEM) besides the system's, or NULL */
};
struct sl_export_timestamp {
    int64_t time;                   /* seconds since 1970, as signed */
    char signer[SL_AUTHORITY_TEXT]; /* the certificate's subject (RFC 2253), printable ASCII */
};
enum sl_export_result { SL_EXPORT_UNALTERED, SL_EXPORT_UNVERIFIED, SL_EXPORT_WRONG };
struct sl_export_finding {
    const char *path; /* "1/text", "1/2.jpg", "index.html"; '?' replaces each unusual byte */
    enum sl_export_result result;
    const char *reason;    /* "" if it is unaltered; only then are the following members set */
    const char *statement; /* the signed id of the statement that it belongs to */
    bool summary;          /* a reviewer wrote it, not the author */
    /* one for each timestamp authority, at least two */
    const struct sl_export_timestamp *timestamps;
    size_t timestamp_count;
};
typedef sl_rc sl_export_each_finding(void *ctx, const struct sl_export_finding *finding,
                                     struct sl_err *err);
struct sl_export_verified {
    uint64_t unaltered, unverified, wrong; /* numbers of findings */
    bool incomplete; /* the export says that it is incomplete; this flag is not signed */
};
/* Check an export without a key folder or a network. SL_E_BROKEN: a finding is SL_EXPORT_WRONG;
 * *ret is filled then, too. SL_E_USAGE: no such folder, or job->roots is unusable or inside it. */
sl_rc sl_export_verify(struct sl *sl, const struct sl_export_verify *job,
                       sl_export_each_finding *each, void *ctx, struct sl_export_verified *ret,
                       struct sl_err *err);

/* An item in the list of acts (kinds of abuse). sl_abuse_type_at() returns false past the end. */
struct sl_abuse_type {
    const char *id; /* stable identifier, such as "arrest" */
    const char
        *code; /* code in the HURIDOCS vocabulary of human rights violations; "" if it has none */
    const char *description; /* description in the user's language */
};
bool sl_abuse_type_at(size_t index, struct sl_abuse_type *ret);

/* Parse a day, month or year as people write it ("1405-02-24", "2026-05", with digits of any
 * script), and return its first and last day. Years from 1300 to 1499 are Solar Hijri. SL_E_USAGE:
 * it is not a date. */
sl_rc sl_parse_date_range(const char *typed, char first[SL_DAY_TEXT], char last[SL_DAY_TEXT],
                          struct sl_err *err);
/* By how many days `day` ("2026-05-14") is in the future, by this machine's clock. 0 or less: the
 * day has begun in some time zone. */
sl_rc sl_days_until(struct sl *sl, const char *day, long *ret, struct sl_err *err);
/* Convert `day` to the Solar Hijri calendar ("1405-02-24"). Gives "" if `day` is not a date. */
void sl_day_to_solar_hijri(const char *day, char ret[SL_DAY_TEXT]);

#endif
