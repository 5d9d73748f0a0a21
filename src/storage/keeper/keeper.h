/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The interface to a keeper, which stores encrypted objects and cannot read them. Offload stores
 * and verifies through it; restore and check read and list through it. There is no overwrite and no
 * delete.
 *
 * A keeper is identified by its URL and by the random id of its folder. A handle serves one thread,
 * so each worker opens its own. Every message names the keeper as the user wrote it.
 */
#pragma once

#include "base/aligned_memory.h"
#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"
#include "format/object_name.h"

/* How a keeper's copy was verified. The verdict of an offload reports this. */
enum sl_proof {
    SL_PROOF_NONE,   /* this kind cannot be verified from a write-only machine */
    SL_PROOF_MEMORY, /* read back and equal, but possibly never written to disk */
    SL_PROOF_MEDIUM, /* read back bypassing the page cache, and equal */
    SL_PROOF_FAR,    /* read back over the network, or a MAC or checksum computed by the server */
};

/* Returns true if this verification counts for "safe to format" (SAFE-10). */
static inline bool sl_proof_counts(enum sl_proof p)
{
    return p == SL_PROOF_MEDIUM || p == SL_PROOF_FAR;
}

#define SL_KEEPER_SCRATCH       (1u << 20) /* default size of the scratch buffer for prove() */
#define SL_KEEPER_SCRATCH_ALIGN SL_PAGE_BYTES
#define SL_KEEPER_NOTE          160u /* bytes of a keeper's note for status, with NUL */
#define SL_KEEPER_PLAIN         160u /* a keeper's URL as messages show it, with NUL */

struct sl_keeper_info;
struct sl_keeper_kind;
struct sl_net_rules;
struct sl_secret;

/* The handle of every kind of keeper begins with this struct. */
struct sl_keeper {
    const struct sl_keeper_kind *kind;
    char plain[SL_KEEPER_PLAIN]; /* its location, for messages */
    char copy[SL_KEEPER_PLAIN];  /* location of a second copy of the folder; "": none */
    char shut[256]; /* why one of its folders could not be listed, with advice; "": none */
    bool far;       /* remote: seizing this machine does not seize the keeper */
    bool met;       /* the server has responded, so `address` and `key` are known */
    char host[256]; /* from the URL; "" for a folder */
    /* of the server; "" for a folder, through a network proxy, or before it responds */
    char address[46];
    /* the key that the server showed, and the one that is pinned for it: "key:..." or "pub:...", as
     * in sl_keeper_place; "": none */
    char key[24], pin[24];
    bool etag_is_md5; /* S3: observed through this handle */
    bool uncached;    /* the user declared that it is on ZFS that caches no files */
    bool reads_only;  /* there are no write credentials, so storing would fail */
    /* set by the sender of a person's entries, which may use the token for adding entries; a roll's
     * entries go only where its shards can */
    bool says;
    /* set by a caller that checks for data delivered on a disk: existing objects are not sent again
     * just to verify them */
    bool spares_line;
    /* with this handle's credentials; some kinds learn it only from their first verification */
    bool can_prove;
};

/* Everything needed to reach one keeper. All members are borrowed for the call, except `os`, `net`
 * and `access`, which must outlive the handle. */
struct sl_keeper_at {
    const struct sl_os *os;
    const struct sl_net_rules *net; /* NULL: no network proxy, no limits */
    const char *url, *labels;       /* as in struct sl_keeper_info */
    const struct sl_secret *access; /* credentials (keeper/credentials.h); NULL: none */
    const struct sl_id *folder;
    bool create; /* create the folder if it is missing; only when a keeper is added */
    /* All keepers of the production. Mount points change, so a folder is also searched for at the
     * other keepers' paths and on every connected disk. If there are none, only `url` is used. */
    const struct sl_keeper_info *all;
    size_t count;
};

/* The permissions of the credentials, as tested with temporary objects (sl_keeper_try). */
enum sl_can { SL_CAN_UNKNOWN, SL_CAN_NO, SL_CAN_YES };
struct sl_keeper_powers {
    enum sl_can write, read, list, prove;
    enum sl_can overwrite, remove; /* yes: anyone with these credentials could erase the keeper */
};

/* How long the keeper takes to write and read one shard (sl_keeper_pace). */
struct sl_keeper_pace {
    uint64_t write_ns, read_ns; /* for SL_FULL_BYTES, durably if the kind can; 0: not possible */
    bool left;                  /* the test object remains, because this keeper is append-only */
    struct sl_err no;           /* the server's reason for refusing the write, or empty */
};

/* Called by list() for each object, with its name and the size that the keeper reports, which may
 * differ from the size of its kind. It must not use the handle. An error ends the listing and is
 * returned. */
typedef sl_rc (*sl_keeper_each)(void *who, const struct sl_object *name, uint64_t bytes,
                                struct sl_err *err);

/* The operations of one kind of keeper. Their contracts are on the functions declared below. */
struct sl_keeper_kind {
    const char *scheme;
    bool account_empties; /* the account can delete everything; false only for keep:// */
    bool has_authorities; /* a connection may load all the system's CA certificates */
    size_t bytes;         /* size of its handle */
    /* Initialises the handle, which is zero except for its kind and location. It is freed on
     * failure. */
    sl_rc (*open)(struct sl_keeper *k, const struct sl_keeper_at *at, struct sl_err *err);
    void (*free)(struct sl_keeper *k);
    /* NULL: this kind needs no preparation */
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
    /* NULL: this kind cannot report free space */
    sl_rc (*space)(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err);
    /* sends a trivial request; NULL: open() has already sent one */
    void (*meet)(struct sl_keeper *k);
    sl_rc (*powers)(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err);
    sl_rc (*pace)(struct sl_keeper *k, struct sl_view bytes, uint8_t *back,
                  struct sl_keeper_pace *ret, struct sl_err *err);
    /* NULL: this kind never has a note */
    sl_rc (*note)(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err);
    /* NULL: this kind has no token for adding entries */
    sl_rc (*entry)(struct sl_keeper *k, struct sl_secret **ret, struct sl_err *err);
    /* NULL: a read of zero bytes is used instead */
    sl_rc (*holds)(struct sl_keeper *k, const struct sl_object *name, bool *ret,
                   struct sl_err *err);
    /* NULL: this kind has no cache on this machine to bypass */
    sl_rc (*get_direct)(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                        bool *direct, struct sl_err *err);
    /* NULL: this kind has no connection */
    void (*disconnect)(struct sl_keeper *k);
};

/* Returns the kind of keeper that a URL names. For any other text, or an unsupported kind, returns
 * SL_E_USAGE with a description of the valid forms. */
sl_rc sl_keeper_kind_of(const char *url, const struct sl_keeper_kind **ret, struct sl_err *err);

/* Returns true if the URL names a server rather than a local folder. */
bool sl_keeper_is_dialled(const char *url);

/* Sets *ret if anyone with the account could erase this kind of keeper. Fails like
 * sl_keeper_kind_of(). */
sl_rc sl_keeper_account_empties(const char *url, bool *ret, struct sl_err *err);

/* Connects to a keeper and opens its folder. A folder on a disk is found by its name, wherever that
 * disk is mounted. If two disks hold copies of the folder, the handle reads from one; every write
 * and every verification returns SL_E_RETRY and names both.
 *
 * With `at->create`, a missing folder is created durably. Use it only when adding a keeper, because
 * an unplugged disk leaves an empty mount point behind. The root (the URL's own path) is never
 * created. A kind that has no empty folders (S3) finds out only with its first object whether the
 * location is right. The caller owns *ret.
 *   - SL_E_USAGE: not a keeper's URL.
 *   - SL_E_RETRY: the root does not exist.
 *   - SL_E_MISSING: the root exists, but our folder does not.
 *   - SL_E_REFUSED: a link or a file is where a folder should be, or the keeper rejects the
 *     credentials. */
sl_rc sl_keeper_open(const struct sl_keeper_at *at, struct sl_keeper **ret, struct sl_err *err);
void sl_keeper_free(struct sl_keeper *k);
SL_OWNED(keeper)
/* Closes the handle's connection, but keeps its network process. The next operation connects
 * again. `k` may be NULL. */
void sl_keeper_disconnect(struct sl_keeper *k);

/* Announces the objects that will be stored next, so that shared preparation is done in one step.
 * Fails like sl_keeper_put(). */
sl_rc sl_keeper_expect(struct sl_keeper *k, const struct sl_object *names, size_t count,
                       struct sl_err *err);

/* Stores an object: the concatenated pieces, which must have exactly the size of its kind. SL_OK
 * means that it is durable, and is also returned if the same bytes are already stored. After a
 * failure, either nothing or the complete object is stored.
 *   - SL_E_REFUSED: different data has this name and stays there (try the next attempt's name).
 *   - SL_E_RETRY: the keeper is unreachable.
 *   - SL_E_SYSTEM: the disk is full, or a similar error. */
sl_rc sl_keeper_put(struct sl_keeper *k, const struct sl_object *name, const struct sl_view *pieces,
                    size_t count, struct sl_err *err);

/* Verifies the keeper's copy against these bytes, bypassing every cache that this kind knows of.
 * The caller provides `scratch`, whose size sets how much is read at once. *ret says how the copy
 * was verified, and is SL_PROOF_NONE on any failure. SL_E_BROKEN: the content or length differs.
 * SL_E_MISSING: nothing is stored under this name. */
sl_rc sl_keeper_prove(struct sl_keeper *k, const struct sl_object *name,
                      const struct sl_view *pieces, size_t count, struct sl_pages scratch,
                      enum sl_proof *ret, struct sl_err *err);

/* Reads exactly `count` bytes at offset `from` of an object into `to`, whose content is undefined
 * after a failure. from + count must not exceed the size of the kind. The bytes are untrusted, so
 * the caller must check them. SL_E_MISSING: no such object. SL_E_BROKEN: its length is wrong for
 * its kind. SL_E_REFUSED: it is a link or not a regular file. */
sl_rc sl_keeper_get(struct sl_keeper *k, const struct sl_object *name, uint64_t from, size_t count,
                    uint8_t *to, struct sl_err *err);

/* Reads a whole object into `to`, which must be aligned to a page, and bypasses this machine's
 * caches where it can. *ret says whether the read counts as a verification. Fails like
 * sl_keeper_get(). */
sl_rc sl_keeper_get_uncached(struct sl_keeper *k, const struct sl_object *name, uint8_t *to,
                             enum sl_proof *ret, struct sl_err *err);

/* Registers a token at the keeper that can only add entries. *ret receives its bytes for
 * sl_access_with_entry(), and is the same on every call. Requires both write and read credentials.
 * SL_E_MISSING: the keeper does not support such a token. The caller owns *ret. */
sl_rc sl_keeper_entry_right(struct sl_keeper *k, struct sl_secret **ret, struct sl_err *err);

/* Checks whether a complete object is stored under this name, without examining its content.
 * SL_E_REFUSED: the credentials do not permit the query. Otherwise fails like sl_keeper_get(). */
sl_rc sl_keeper_holds(struct sl_keeper *k, const struct sl_object *name, bool *ret,
                      struct sl_err *err);

/* Lists every object of a kind, in no particular order. Folders owned by another user are skipped,
 * and k->shut reports this. `odd` (may be NULL) receives the number of names that are not ours. A
 * listing never proves that an object is absent. */
sl_rc sl_keeper_list(struct sl_keeper *k, enum sl_object_kind kind, sl_keeper_each each, void *who,
                     uint64_t *odd, struct sl_err *err);

/* Returns the free space in bytes, or UINT64_MAX if this kind cannot report it. */
sl_rc sl_keeper_space(struct sl_keeper *k, uint64_t *free_bytes, struct sl_err *err);

#define SL_KEEPER_ABOVE 64u

struct sl_folder_id { /* as returned by fstat() */
    uint64_t device, number;
};

/* A keeper's physical location. To fill it in, a trivial request is sent to a server that has not
 * been contacted yet. */
struct sl_keeper_place {
    /* The names of its disks, from os->disk(). For a server: its host name, its address, and the
     * key that it authenticated with ("key:", or "pub:" if other servers may share that key).
     * Keepers that share a name can be lost together (failure_domains.h). "" if unknown, as for a
     * server on this machine or one that has not responded yet. */
    char disk[SL_OS_DISK_TEXT];
    bool far;    /* remote: out of this machine's reach */
    bool silent; /* the server has not responded; ask again once it has */
    bool word;   /* the user declared (primarycache=) that verification reads the disk */
    bool zfs;    /* its folder is on ZFS, without that declaration */
    /* For a local folder: itself and its ancestors, nearest first. `astray` means that the list is
     * incomplete, because there are too many or a parent is inaccessible. */
    struct sl_folder_id above[SL_KEEPER_ABOVE];
    unsigned above_count;
    bool astray;
    /* For a folder that was not at its configured path: the folder or disk root in which it was
     * found. Anything else in there is lost with it. All zero if it is at its configured path. */
    struct sl_folder_id within;
};
void sl_keeper_place_of(struct sl_keeper *k, struct sl_keeper_place *ret);
/* Returns the descriptor of a folder keeper's folder at its current location, or -1 for a server.
 * The handle owns it. */
int sl_keeper_folder(struct sl_keeper *k);

/* Tests the permissions of the credentials, using random names under `t/` (an append-only keeper
 * retains them). The production's data is not touched. */
sl_rc sl_keeper_try(struct sl_keeper *k, struct sl_keeper_powers *ret, struct sl_err *err);

/* Writes SL_FULL_BYTES of noise under `t/`, reads it back, deletes it, and reports the time taken
 * to write and to read. If deletion is impossible the object stays: keep:// retains one per folder
 * however often this runs, and S3 gains one each time. An operation that the credentials do not
 * permit has time 0 in *ret. SL_E_BROKEN: different bytes came back. Otherwise fails like
 * sl_keeper_put(). */
sl_rc sl_keeper_pace(struct sl_keeper *k, struct sl_keeper_pace *ret, struct sl_err *err);

/* Checks, before a keeper is relied on, that it accepts a whole shard and returns the same bytes.
 * This finds an upload limit, a full disk or wrong credentials before the shoot. It leaves the same
 * test objects and fails in the same ways as sl_keeper_pace(); a plain refusal is SL_E_REFUSED with
 * the server's reason. */
sl_rc sl_keeper_must_take(struct sl_keeper *k, struct sl_err *err);

/* Tests whether a keeper in `folder` could store a shard. Leaves nothing behind. */
sl_rc sl_keeper_dir_write_test(const struct sl_os *os, const char *folder, struct sl_err *err);

/* Stores a small new file under `t/` of a folder keeper, reads it back, and removes it. */
sl_rc sl_keeper_dir_probe(struct sl_keeper *k, struct sl_err *err);

/* Chooses between copies of a keeper's folder. The one in `root` remains the keeper's. Every other
 * connected copy is renamed durably, with its content untouched; *ret counts them. SL_E_MISSING:
 * `root` has no copy. */
sl_rc sl_keeper_choose(const struct sl_keeper_at *at, const char *root, unsigned *ret,
                       struct sl_err *err);

/* Returns a one-sentence note for `status`, or "": for example, whether an SFTP server syncs or
 * whether a bucket locks objects. */
sl_rc sl_keeper_note(struct sl_keeper *k, char ret[SL_KEEPER_NOTE], struct sl_err *err);

/* ---- for the kinds of keeper and their clients ---- */

#define SL_KEEPER_TEMP (SL_FOLDER_TEXT + 2u)
/* Generates a random name "t/<32 hex>" for an upload in progress or a test file. */
void sl_keeper_draw_temp(char ret[SL_KEEPER_TEMP]);
/* Parses `name`, as listed in the folder "<kind>/<folder in hex>". Returns false unless it is an
 * object name that belongs in that folder. */
bool sl_keeper_listed(enum sl_object_kind kind, uint8_t folder, const char *name,
                      struct sl_object *ret);

/* ---- keeper specifications and labels ---- */

/* Parses "alias=URL[,device=..][,operator=..][,country=..][,tls=no]..." into *ret, leaving id and
 * shard unchanged. Labels are not secret: everyone who knows the keeper knows them. SL_E_USAGE
 * explains what is wrong. */
sl_rc sl_keeper_spec_read(const char *text, struct sl_keeper_info *ret, struct sl_err *err);
/* Returns true if this is an SFTP keeper without a host-key label. The host key must be pinned when
 * the keeper is added, because write-only machines cannot ask anyone later. */
bool sl_keeper_wants_pin(const struct sl_keeper_info *k);
/* Looks up the host key in `known_hosts`, or in the credential `known-hosts` if there is one, and
 * adds the label `host-key`. Makes no connection. SL_E_REFUSED: the key is unknown, and the message
 * says how to obtain it. SL_E_USAGE: the labels would be too long. */
sl_rc sl_keeper_pin(struct sl_keeper_info *k, const struct sl_secret *access,
                    struct sl_view known_hosts, struct sl_err *err);
/* Copies the value of one label (such as "device"), or "", into `ret`, truncated to `room`
 * bytes. */
void sl_keeper_label(const char *labels, const char *label, char *ret, size_t room);
/* Completes the newly given labels of *k with those in `had` that they omit, except the labels that
 * say how a server is authenticated. SL_E_USAGE: the labels would be too long. */
sl_rc sl_keeper_labels_keep(struct sl_keeper_info *k, const char *had, struct sl_err *err);
/* Reduces these keepers' labels to what a machine on set needs: the connection settings, and which
 * keepers share a device. Operator and country are removed, and device names are replaced by
 * numbers. */
void sl_keeper_labels_on_set(struct sl_keeper_info *keepers, size_t count);

/* Whether the keeper is out of this machine's reach, and whether a write-only machine can verify
 * its copies. */
bool sl_keeper_is_far(const struct sl_keeper *k);
bool sl_keeper_can_prove(const struct sl_keeper *k);
