/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A keeper holds sealed objects and reads none. Offload puts and proves through this face,
 * restore and check get and list through it. There is no overwrite and no delete.
 *
 * A keeper is known by its URL and by the id of the folder drawn for it. One handle serves one
 * thread; each worker opens its own. Every message names the keeper as the person wrote it.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "base/pages.h"
#include "format/name.h"

/* What a proof rests on; the verdict of offload says which. */
enum sl_proof {
    SL_PROOF_NONE,   /* this kind cannot prove to a machine that may only write */
    SL_PROOF_MEMORY, /* read back and equal, but nothing says that it left memory */
    SL_PROOF_MEDIUM, /* read back past the page cache, and equal */
    SL_PROOF_FAR,    /* read back over the network, or a MAC or checksum that the far side made */
};

/* Does a proof count for "safe to format" (SAFE-10)? */
static inline bool sl_proof_counts(enum sl_proof p)
{
    return p == SL_PROOF_MEDIUM || p == SL_PROOF_FAR;
}

#define SL_KEEPER_SCRATCH       (1u << 20) /* bytes to lend to prove(), for who has no other wish */
#define SL_KEEPER_SCRATCH_ALIGN SL_PAGE_BYTES
#define SL_KEEPER_NOTE          160u /* a word of its own for status, with NUL */
#define SL_KEEPER_PLAIN         160u /* a keeper's URL as messages show it, with NUL */

struct sl_keeper_info;
struct sl_keeper_kind;
struct sl_net_rules;
struct sl_secret;

/* Every kind's handle starts with this. */
struct sl_keeper {
    const struct sl_keeper_kind *kind;
    char plain[SL_KEEPER_PLAIN]; /* where it is */
    char copy[SL_KEEPER_PLAIN];  /* where the same folder lies once more; "": nowhere */
    char shut[256];   /* a folder of it could not be listed: why, and what to do; "": none */
    bool far;         /* out of this machine's reach: seizing the machine does not seize it */
    bool met;         /* whom it dialled has answered, so that the next two are known */
    char host[256];   /* whom it dials, as its URL says; "" for a folder */
    char address[46]; /* of whom it dialled; "" for a folder, through a proxy, and before */
    char key[24];     /* "key:..." or "pub:...", as sl_keeper_place has them; "" where none */
    bool uncached;    /* it lies on ZFS that keeps no file in memory, by the person's word */
    bool reads_only;  /* it was shown no word that writes: asking it to store anything is in vain */
    bool says;        /* set by whoever sends what a person said: those entries may go by the right
                         to add them. A roll's go only where its shards can */
    bool spares_line; /* set by whoever asks for what came by hand: what stands there is not sent
                         once more for the sake of a proof */
    bool can_prove;   /* with what this handle may do; a kind that can only tell by trying sets it
                         with its first proof */
};

/* Everything that it takes to reach one keeper. All borrowed for the call, except `os`, `net` and
 * `access`, which outlive the handle. */
struct sl_keeper_at {
    const struct sl_os *os;
    const struct sl_net_rules *net; /* NULL: no proxy, no limits */
    const char *url, *labels;       /* as in struct sl_keeper_info */
    const struct sl_secret *access; /* keeper/access.h; NULL: none */
    const struct sl_id *folder;
    bool create; /* make the folder where it is missing: only when a keeper is added */
    /* Every keeper of the production: a folder is looked for where the others lie, and on each disk
     * that is plugged in, because disks change places. None: it lies where `url` says. */
    const struct sl_keeper_info *all;
    size_t count;
};

/* What the credential at hand can do, as tried out with objects of its own (sl_keeper_try). */
enum sl_can { SL_CAN_UNKNOWN, SL_CAN_NO, SL_CAN_YES };
struct sl_keeper_powers {
    enum sl_can write, read, list, prove;
    enum sl_can overwrite, remove; /* yes: whoever holds this credential could empty the keeper */
};

/* How fast it takes and gives a shard's worth of bytes (sl_keeper_pace). */
struct sl_keeper_pace {
    uint64_t write_ns, read_ns; /* for SL_FULL_BYTES, durable where the kind can; 0: it could not */
    bool left;                  /* what was written is still there: this keeper only adds */
    struct sl_err no;           /* why it took nothing, where the server said so; else empty */
};

/* Told of every object by list(): its name and how many bytes the keeper says it has, which may
 * be another number than its kind has. May fail, which ends the list with its failure. */
typedef sl_rc (*sl_keeper_each)(void *who, const struct sl_object *name, uint64_t bytes,
                                struct sl_err *err);

/* One row per kind of keeper. The functions below this table say what each promises. */
struct sl_keeper_kind {
    const char *scheme;
    bool account_empties; /* whoever has the account can remove everything; only ours says no */
    bool has_authorities; /* a connection may hold all that the system trusts */
    size_t bytes;         /* of its handle */
    /* Fill the handle, which is blank but for its kind and where it is. It is freed on failure. */
    sl_rc (*open)(struct sl_keeper *k, const struct sl_keeper_at *at, struct sl_err *err);
    void (*free)(struct sl_keeper *k);
    /* NULL: this kind makes nothing ready */
    sl_rc (*expect)(struct sl_keeper *k, const struct sl_object *names, size_t count,
                    struct sl_err *err);
    sl_rc (*put)(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                 size_t count, struct sl_err *err);
    sl_rc (*prove)(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                   size_t count, struct sl_pages scratch, enum sl_proof *ret, struct sl_err *err);
    sl_rc (*get)(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                 uint8_t *to, struct sl_err *err);
    sl_rc (*list)(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each, void *who,
                  uint64_t *odd, struct sl_err *err);
    /* NULL: this kind cannot know */
    sl_rc (*space)(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err);
    void (*meet)(struct sl_keeper *k); /* ask it a trifle; NULL: open() has asked already */
    sl_rc (*powers)(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err);
    sl_rc (*pace)(struct sl_keeper *k, struct sl_view bytes, uint8_t *back,
                  struct sl_keeper_pace *ret, struct sl_err *err);
    /* NULL: it never has anything to say */
    sl_rc (*note)(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err);
    /* NULL: this kind has no such right */
    sl_rc (*entry)(struct sl_keeper *k, struct sl_secret **ret, struct sl_err *err);
    /* NULL: who may read asks for no byte */
    sl_rc (*holds)(struct sl_keeper *k, const struct sl_object *name, bool *ret,
                   struct sl_err *err);
};

/* The kind that a URL names. SL_E_USAGE, saying what a keeper looks like, for any other text and
 * for kinds that this version does not have. */
sl_rc sl_keeper_kind_of(const char *url, const struct sl_keeper_kind **ret, struct sl_err *err);

/* Is it reached over the network, and no folder here? */
bool sl_keeper_is_dialled(const char *url);

/* The same, and whether whoever has its account could empty it. SL_E_USAGE as above. */
sl_rc sl_keeper_account_empties(const char *url, bool *ret, struct sl_err *err);

/* Reach a keeper and its folder there. A folder on a disk is known by its name, wherever that disk
 * is plugged in today. Where two disks have it, one of them a copy, the handle reads from one; what
 * would write there, and every proof, is SL_E_RETRY and names both.
 *
 * With `at->create` the folder is made where it is missing, durably: only when a keeper is added,
 * because a disk that is not plugged in leaves an empty place behind; its root (the URL's own path)
 * is never made. SL_E_USAGE: not a keeper's URL;
 * SL_E_RETRY: the root is not there; SL_E_MISSING: the root is, our folder is not; SL_E_REFUSED:
 * a link or a file stands where a folder should, or the keeper does not take the credential. A kind
 * whose keepers have no folders until something lies in them (S3) finds only with its first object
 * whether it is the right one. The caller owns *ret. */
sl_rc sl_keeper_open(const struct sl_keeper_at *at, struct sl_keeper **ret, struct sl_err *err);
void sl_keeper_free(struct sl_keeper *k);
SL_OWNED(keeper)

/* Objects of these names are put next: what they share is made ready for all of them in one step.
 * Fails as sl_keeper_put() does. */
sl_rc sl_keeper_expect(struct sl_keeper *k, const struct sl_object *names, size_t count,
                       struct sl_err *err);

/* Store an object: the pieces end to end, exactly as long as its kind is. Durable when it returns
 * SL_OK, which it also does when the same bytes stand there already. SL_E_REFUSED: something else
 * stands there, and stays (try the next attempt's name). SL_E_RETRY: the keeper is away.
 * SL_E_SYSTEM: disk full and the like. After a failure nothing, or the whole object, stands
 * there. */
sl_rc sl_keeper_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                    size_t count, struct sl_err *err);

/* Compare what the keeper stores with these bytes, past every cache that this kind knows of.
 * `scratch` is the caller's; so much is read at once. *ret says what the proof rests on, and is
 * SL_PROOF_NONE on every failure. SL_E_BROKEN: it stores other bytes, or an object of another
 * length; SL_E_MISSING: it stores nothing under this name. */
sl_rc sl_keeper_prove(struct sl_keeper *k, const struct sl_object *name,
                      const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                      enum sl_proof *ret, struct sl_err *err);

/* Read exactly `count` bytes at `from` of an object into `to` (the bytes there are meaningless
 * after a failure). from + count lies within the kind's length. SL_E_MISSING: no such object;
 * SL_E_BROKEN: it has another length than its kind; SL_E_REFUSED: it is a link or no file. The
 * bytes are whatever the keeper says: the caller checks them. */
sl_rc sl_keeper_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                    uint8_t *to, struct sl_err *err);

/* Have the keeper take a token that adds entries and does nothing else: *ret is its bytes, for
 * sl_access_with_entry(), the same however often it is asked. Only who may write and read can.
 * SL_E_MISSING: it has no such right to give. The caller owns *ret. */
sl_rc sl_keeper_entry_right(struct sl_keeper *k, struct sl_secret **ret, struct sl_err *err);

/* Does it store a whole object under this name? What it holds there is not looked at.
 * SL_E_REFUSED: this credential may not ask; other failures as of sl_keeper_get(). */
sl_rc sl_keeper_holds(struct sl_keeper *k, const struct sl_object *name, bool *ret,
                      struct sl_err *err);

/* Show every object of a kind, in no order. What lies in a folder that another user owns is passed
 * over, and k->shut says so. `odd` (may be NULL) gets how many names stand there
 * that are not ours. A list never proves absence. */
sl_rc sl_keeper_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each, void *who,
                     uint64_t *odd, struct sl_err *err);

/* Bytes that still fit; UINT64_MAX where the kind cannot know. */
sl_rc sl_keeper_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err);

#define SL_KEEPER_ABOVE 64u

struct sl_folder_id { /* as fstat() tells it */
    uint64_t device, number;
};

/* Where a keeper is. One that is dialled and was not asked anything yet is asked for a trifle. */
struct sl_keeper_place {
    /* Names of its disks, as os->disk() gives them; over the network its host by name, by address
     * and by the key that it proved to have ("key:", and "pub:" where others may have it too).
     * Keepers that share a name are one loss (disks.h). "" where nobody can know, as with a server
     * on this very machine, or one that has not answered yet. */
    char disk[SL_OS_DISK_TEXT];
    bool far;    /* out of this machine's reach */
    bool silent; /* it was dialled and has not answered: ask again once it has */
    bool word;   /* that its proofs come from the medium is the person's word (primarycache=) */
    bool zfs;    /* it has a folder on ZFS, and there is no such word */
    /* Of a folder here: its own and those above it, nearest first. `astray`: there are more, or
     * somebody closed the way up. */
    struct sl_folder_id above[SL_KEEPER_ABOVE];
    unsigned above_count;
    bool astray;
    /* Of a folder that does not lie where the person said: the folder, or the top of the disk, that
     * it was looked for in. What lies there too is lost with it. All zero: it lies where said. */
    struct sl_folder_id within;
};
void sl_keeper_place_of(struct sl_keeper *k, struct sl_keeper_place *ret);
/* The open folder of a keeper on a disk, where that lies today. The handle keeps it. -1: it is a
 * server. */
int sl_keeper_folder(struct sl_keeper *k);

/* Try what the credential can do, with names drawn for it beneath `t/` (a keeper that only adds
 * keeps them). Nothing of the production's is touched. */
sl_rc sl_keeper_try(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err);

/* Write SL_FULL_BYTES of noise beneath `t/`, read them back, take them away again, and say how long
 * the two took. Where nothing can be taken away they stay: with keep:// one such object for each
 * folder, however often it is tried, with S3 one more each time. What the credential may not do is
 * 0 in *ret. SL_E_BROKEN: it gave other bytes back; else as put. */
sl_rc sl_keeper_pace(struct sl_keeper *k, struct sl_keeper_pace *ret, struct sl_err *err);

/* Before a keeper is relied on: does it take a whole shard, and give the same bytes back? What is
 * left there is as above. Fails as it does, or SL_E_REFUSED with the server's reason where it only
 * says no: a limit on its way, a full disk and a wrong credential are found here, not on set. */
sl_rc sl_keeper_must_take(struct sl_keeper *k, struct sl_err *err);

/* Could a keeper in `folder` store a shard? Nothing is left there. */
sl_rc sl_keeper_dir_write_test(const struct sl_os *os, const char *folder, struct sl_err *err);

/* Choose between copies: the one in `root` stays the keeper's folder, and each other one that is
 * plugged in gets another name, durably: nothing in it is touched. *ret counts them. SL_E_MISSING:
 * there is none in `root`. */
sl_rc sl_keeper_choose(const struct sl_keeper_at *at, const char *root, unsigned *ret,
                       struct sl_err *err);

/* What this kind has to say for itself in `status`, in one sentence or "": whether SFTP syncs,
 * whether a bucket locks objects. */
sl_rc sl_keeper_note(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err);

/* ---- keepers as people write them ---- */

/* Read "alias=URL[,device=..][,operator=..][,country=..][,tls=no]..." into *ret; id and shard are
 * left alone. Labels are public: everybody who knows the keeper knows them. SL_E_USAGE says what is
 * wrong. */
sl_rc sl_keeper_spec_read(const char *text, struct sl_keeper_info *ret, struct sl_err *err);
/* Over SFTP: whose server it is must be settled when the keeper is named, because nobody can be
 * asked later, on the machines that only write. True: no label says it. */
bool sl_keeper_wants_pin(const struct sl_keeper_info *k);
/* Then: look it up in this known_hosts text, or in the word `known-hosts` where one was given, and
 * add the label `host-key`. SL_E_REFUSED: nothing is known, and how to find out; SL_E_USAGE: the
 * labels have no room. No connection is made. */
sl_rc sl_keeper_pin(struct sl_keeper_info *k, const struct sl_secret *access,
                    struct sl_view known_hosts, struct sl_err *err);
/* The value of one label ("device"), or "", into `ret` (of `room` bytes, cut to fit). */
void sl_keeper_label(const char *labels, const char *label, char *ret, size_t room);
/* The labels of *k were said anew: add what `had` says and they do not, but for how a server is
 * trusted. SL_E_USAGE: there is no room. */
sl_rc sl_keeper_labels_keep(struct sl_keeper_info *k, const char *had, struct sl_err *err);
/* Leave of these keepers' labels what a machine on set uses: how each is spoken to, and who lies on
 * one device with whom. Whose it is and where it stands goes, and devices get numbers for names. */
void sl_keeper_labels_on_set(struct sl_keeper_info *keepers, size_t count);

/* Are the keeper's things out of this machine's reach? Can it prove to who may only write? */
bool sl_keeper_is_far(const struct sl_keeper *k);
bool sl_keeper_can_prove(const struct sl_keeper *k);
