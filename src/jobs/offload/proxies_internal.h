/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * State shared by the files that make and store a roll of proxy clips.
 */
#pragma once

#include "card/proxy_pairs.h"
#include "card/virtual.h"
#include "home/scratch.h"
#include "media/media.h"
#include "offload/proxies.h"

enum proxy_status { PROXY_NONE, PROXY_COPIED, PROXY_GENERATED };

struct sl_proxy_roll {
    struct sl_offload_args args; /* offload settings for the proxy roll */
    const struct sl_reporter *reporter;
    /* silent reporter for its runs; the card's own run reports keeper problems */
    struct sl_reporter quiet;
    struct sl_card *card;
    struct sl_scratch_spill scratch; /* for listing the card */
    uint8_t identity[SL_SHA256_BYTES];
    uint64_t card_bytes;
    struct sl_proxy_pairs clips;
    enum proxy_status *stored; /* per clip */
    const char **stored_paths; /* paths of the stored proxies that are in the chain's roll */
    size_t stored_count;
    size_t missing; /* proxies to generate in this run */
    enum sl_proxy_mode mode;
    bool is_sound_card;    /* its own roll goes early, so its sound needs no second copy */
    bool ignore_stop;      /* set while finished proxies are stored */
    bool guided;           /* the card has a guided offload */
    const char *card_roll; /* name of the card's own roll */
    char roll[SL_ALIAS_MAX + 1];
    struct sl_offload_roll_chain chain;
    bool ended;                  /* the chain's roll has its last part */
    bool complete;               /* the card's roll is safe, and every clip has its proxy */
    struct sl_state_slot *state; /* state of the last run, until sl_proxy_roll_save_progress() */
    char card_path[SL_PATH_MAX + 1];
    const char *const *leave_out;
    size_t leave_out_count;
    bool abandoned;

    /* Only SL_PROXY_SHRINK uses the remaining members. */
    struct sl_shrink *shrunk;
    struct sl_err *problems;     /* per clip: why it has no small proxy, or what that lacks */
    struct sl_buf frame_folders; /* clips with one file for each frame; each path ends in a zero */
    struct sl_buf unknown_files; /* large files that may be clips, in the same form */
    struct sl_err obstacle;      /* why no small proxy can be made at all */
    bool has_no_name;            /* the card's roll name is too long for the suffix */
    bool paused;                 /* the same offload would make more proxies */
};

/* Writes these files to the roll. Without `more_follow`, this ends the roll. */
sl_rc sl_proxy_roll_offload_files(struct sl_proxy_roll *proxies,
                                  const struct sl_virtual_file *files, size_t count,
                                  bool more_follow, struct sl_err *err);
/* Saves the progress needed to resume. Call this after each sl_proxy_roll_offload_files(). */
sl_rc sl_proxy_roll_save_progress(struct sl_proxy_roll *proxies, struct sl_err *err);
/* Stores the files that sl_proxy_roll_unsent_bytes() counts. */
sl_rc sl_proxy_roll_store_copies(struct sl_proxy_roll *proxies, bool more_follow,
                                 struct sl_err *err);
/* Writes the roll's last part, if the roll is open. */
sl_rc sl_proxy_roll_end(struct sl_proxy_roll *proxies, struct sl_err *err);
bool sl_proxy_roll_needs_generating(const struct sl_proxy_roll *proxies, size_t clip);

/* ---- proxies_scan.c ---- */

/* Opens `card`, and fills in its identity and its clips. */
sl_rc sl_proxy_roll_scan_card(struct sl_proxy_roll *proxies, struct sl_err *err);
/* Opens `card` again. Fails if it is gone, or if another card has taken its place. */
sl_rc sl_proxy_roll_reopen_card(struct sl_proxy_roll *proxies, struct sl_err *err);
sl_rc sl_proxy_roll_fail_card_removed(struct sl_err *err);

/* ---- proxies_generate.c ---- */

/* Generates and stores proxies from the open card. A clip that fails does not stop the others. If
 * the work ends early, the finished proxies are still stored, and the error says why. */
sl_rc sl_proxy_roll_generate(struct sl_proxy_roll *proxies, struct sl_err *err);

/* ---- proxies_source.c ---- */

/* Fails if this machine cannot make proxies. */
sl_rc sl_proxy_check_converter(const struct sl_os *os, struct sl_err *err);
/* A P2 camera writes each sound channel as an MXF file. */
bool sl_proxy_is_p2_sound(const char *path);
/* A track in an unknown format counts as `unknown` channels. */
unsigned sl_proxy_count_channels(const struct sl_media_info *info, unsigned unknown);

struct proxy_conversion {
    const struct sl_proxy_roll *proxies;
    const struct sl_proxy_pair *pair;
    struct sl_media_progress progress;
    /* if set, it takes the result instead of `content` */
    const struct sl_media_sink *sink;
    /* the file that is being converted */
    struct sl_media_info source;
    struct sl_scratch *content; /* the result, which the caller owns */
    bool lacks_lens;            /* the original has a further video track */
    const char *omission;       /* what else the result lacks, or NULL */
};
sl_rc sl_proxy_convert(struct proxy_conversion *c, struct sl_err *err);

/* ---- shrink_trial.c ---- */

/* The card must be open. A clip that cannot be shrunk is a result, and not an error. */
sl_rc sl_shrink_run_trial(struct sl_proxy_roll *proxies, struct sl_shrink_trial *ret,
                          struct sl_err *err);

/* ---- shrink_formats.c ---- */

/* Fills in shrunk->unsupported, and marks those clips. The card must be open. Once `limit` asks to
 * stop, or if it is NULL, only the names of the files decide. */
sl_rc sl_shrink_find_unsupported(struct sl_proxy_roll *proxies, const struct sl_reporter *limit,
                                 struct sl_err *err);
void sl_shrink_report_unsupported(const struct sl_proxy_roll *proxies);

/* ---- shrink_estimate.c ---- */

/* Fills in and reports the estimate. The card must be open. */
void sl_shrink_estimate(struct sl_proxy_roll *proxies);
