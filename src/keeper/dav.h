/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the files of the WebDAV kind share. dav.c: reaching a server and its words; dav_objects.c:
 * put, prove, get; dav_claim.c: one at a time; dav_list.c: what lies there; dav_try.c: whether it
 * can be a keeper at all, and what its credential can do; multistatus.c: what the server says of
 * its things.
 */
#pragma once

#include "keeper/access.h"
#include "keeper/inside.h"
#include "keeper/multistatus.h"
#include "keeper/trust.h"

#define SL_DAV_BASE_MAX 3600u /* of the root's URL, percents included */
#define SL_DAV_TEXT     128u  /* of a path beneath the root: "/<folder>/f/ab/<32 hex>" and less */
#define SL_DAV_PARTS    3u    /* of enum sl_access_part */

struct dav_login {
    struct sl_secret *user, *password; /* both NULL: nothing is shown */
};

struct dav_keeper { /* `dav` is a folder on a WebDAV server */
    struct sl_keeper keeper;
    const struct sl_os *os;
    const struct sl_net_rules *rules;
    struct sl_keeper_trust trust;
    struct sl_net *net;
    bool away;             /* the last asking had no answer */
    char bin[SL_DAV_TEXT]; /* the folder that holds our old claims; "": none yet */
    unsigned binned;
    struct dav_login login[SL_DAV_PARTS];
    bool drafts_made;  /* t/ was seen to be there */
    bool seen_as_http; /* base is https://, and the server behind a proxy wants to read http:// */
    char path[1026];   /* of the root, percents undone, no '/' at its end */
    char base[SL_DAV_BASE_MAX];
    char folder[SL_FOLDER_TEXT];
};

/* One request to a path beneath the root. */
#define SL_DAV_NO_CACHE "Cache-Control: no-cache"

struct dav_ask {
    const char *method, *path; /* "/<folder>/t/..", or "/" */
    enum sl_access_part as;
    const char *header[3]; /* as many as are not NULL */
    const struct sl_view *pieces;
    size_t count;
    uint8_t *to;
    sl_net_piece *piece;
    void *who;
    size_t room;
    struct sl_buf *grow;
    bool again;
};

/* Paths: "/<folder>/<rest>". */
void sl_dav_path(const struct dav_keeper *d, const char *rest, char ret[SL_DAV_TEXT]);
void sl_dav_object_path(const struct dav_keeper *d, const struct sl_object *o,
                        char ret[SL_DAV_TEXT]);

/* Ask; every answer is SL_OK. */
sl_rc sl_dav_ask(struct dav_keeper *d, const struct dav_ask *q, struct sl_net_answer *ret,
                 struct sl_err *err);
/* What an answer means that is none of those its caller waits for; never SL_OK. */
sl_rc sl_dav_no(const struct dav_keeper *d, const struct sl_net_answer *a, struct sl_err *err);

/* PUT, once; and GET of at most `room` bytes, past every cache on the way. */
sl_rc sl_dav_write(struct dav_keeper *d, const char *path, const struct sl_view *pieces,
                   size_t count, struct sl_net_answer *ret, struct sl_err *err);
sl_rc sl_dav_read(struct dav_keeper *d, enum sl_access_part as, const char *path, uint8_t *to,
                  size_t room, struct sl_net_answer *ret, struct sl_err *err);

/* PROPFIND of `path`, at depth 0 or 1, shown to `each`. SL_E_MISSING: 404. *date_s (may be NULL)
 * gets the server's clock, or -1. */
sl_rc sl_dav_find(struct dav_keeper *d, enum sl_access_part as, const char *path, bool deep,
                  sl_dav_each *each, void *who, int64_t *date_s, struct sl_err *err);
/* The one thing at `path`. */
sl_rc sl_dav_stat(struct dav_keeper *d, enum sl_access_part as, const char *path,
                  struct sl_dav_thing *ret, struct sl_err *err);
/* MKCOL; one that is there already is as good (*was_there may be NULL). */
sl_rc sl_dav_make(struct dav_keeper *d, const char *path, bool *was_there, struct sl_err *err);
/* MOVE that must not write over anything: *ret is what the server answered. */
sl_rc sl_dav_move(struct dav_keeper *d, const char *from, const char *to, bool again,
                  struct sl_net_answer *ret, struct sl_err *err);
/* DELETE of a draft of ours, for tidiness: whether it worked is for nobody to know. */
void sl_dav_drop(struct dav_keeper *d, const char *path);

/* Rows of the table. */
sl_rc sl_dav_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                 size_t count, struct sl_err *err);
sl_rc sl_dav_prove(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                   size_t count, struct sl_pages scratch, enum sl_proof *ret, struct sl_err *err);
sl_rc sl_dav_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                 uint8_t *to, struct sl_err *err);
sl_rc sl_dav_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each, void *who,
                  uint64_t *odd, struct sl_err *err);
sl_rc sl_dav_powers(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err);
sl_rc sl_dav_pace(struct sl_keeper *k, struct sl_view bytes, uint8_t *back,
                  struct sl_keeper_pace *ret, struct sl_err *err);

/* Drafts (t/): make the folder where it is missing, and take away what others left there more than
 * a day ago. */
sl_rc sl_dav_drafts(struct dav_keeper *d, struct sl_err *err);
void sl_dav_tidy(struct dav_keeper *d);
/* "/<folder>/t/<32 hex>", drawn. */
void sl_dav_draft_path(const struct dav_keeper *d, char ret[SL_DAV_TEXT]);

#define SL_DAV_OTHERS_MAX 2u /* so many are waited for */

/* Others who were seen to hold a claim that we want; all zero at first. */
struct sl_dav_turn {
    unsigned others;
    int64_t changed_s; /* of the last one's: told apart by it, and nothing else */
    uint64_t since_ns; /* when we first saw it */
};

/* Try to be the one who may move to the name of `o` (*ret: we are). Then unclaim. Asked again and
 * again with the same *turn it ends a claim that a dead one has left. */
sl_rc sl_dav_claim(struct dav_keeper *d, const struct sl_object *o, struct sl_dav_turn *turn,
                   bool *ret, struct sl_err *err);
void sl_dav_unclaim(struct dav_keeper *d, const struct sl_object *o);
/* Take away what unclaiming has gathered. */
void sl_dav_empty_bin(struct dav_keeper *d);

/* Does it refuse to move one thing onto another when told so? SL_E_REFUSED: it writes over what
 * stands there, and can be no keeper. */
sl_rc sl_dav_judge(struct dav_keeper *d, struct sl_err *err);
