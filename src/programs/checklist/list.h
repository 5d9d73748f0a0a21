/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the checklist remembers between commands, and its encoding.
 *
 * The list is `setup/list.age` in the administrator's key folder, encrypted with age to its owner.
 *
 * A "text" has a two-byte length before it, and a "flag" is a byte, 0 or 1. Each repeated field has
 * a one-byte count before it. The structures below explain the flags.
 *
 *   field             content
 *   stamp             "SLSETUP", a newline, and the version (4 bytes)
 *   settings          name and previous name (texts); situation, k and t (1 byte each); restarts
 *                     (4); flags creating, created, released, compromised, discarding, unreachable,
 *                     proxied
 *   up to 16 lockers  name (text)
 *   up to 32 people   name (text); role and language (1 each); flags asked, sent, confirmed,
 *                     accepted, forwarded, answered, equipped, revoked; file id (16); rejected key
 *                     (32); contact file, invitation's code and request (texts)
 *   up to 32 keepers  name, address and labels (texts); language (1); flags asked, exposed;
 *                     credentials (text; empty once the production has them)
 *   up to 64 answers  the trustee's name (text), and the answer, encrypted to the editor (980)
 *   only for a trust  the film's name and the receipt (texts); the daily key (32); the deputy's key
 *                     at the deposit (32); flag saved
 *   tag               32 bytes of HKDF-SHA-256 of the owner's identity over
 *                     "safelight/1 checklist", with the SHA-256 of all earlier fields as salt
 *
 * Anyone can encrypt a file to the owner. The tag prevents a forged list from marking a stranger as
 * confirmed.
 */
#pragma once

#include "checklist/checklist.h"
#include "format/contact.h"
#include "quorum/request.h"

#define SL_CHECKLIST_BYTES_MAX    (384u << 10)
#define SL_CHECKLIST_ANSWERS_MAX  64u
#define SL_CHECKLIST_ANSWER_BYTES 980u /* an answer, encrypted to one recipient */

/* These numbers and the flags are stored: add new ones at the end. */
enum sl_situation { SL_SITUATION_ALONE, SL_SITUATION_ABROAD, SL_SITUATION_TRUSTEES, SL_SITUATIONS };
enum sl_checklist_role {
    SL_CHECKLIST_TRUSTEE,
    SL_CHECKLIST_EDITOR,
    SL_CHECKLIST_KIT_USER,
    SL_CHECKLIST_ROLES
};
enum sl_checklist_language {
    SL_CHECKLIST_EN,
    SL_CHECKLIST_FA,
    SL_CHECKLIST_AR,
    SL_CHECKLIST_FR,
    SL_CHECKLIST_LANGUAGES
};
/* Each of these arrays ends with NULL. */
extern const char *const sl_situation_names[], *const sl_checklist_role_names[],
                                                   *const sl_checklist_language_names[];

struct sl_checklist_progress { /* of one person in one production; a restart clears it */
    bool sent;                 /* the invitation, or the crew's kit, went out */
    bool confirmed;            /* the codes were the same on the call */
    bool accepted;
    bool forwarded; /* a trustee has been sent the requests; an editor, the answers */
    bool answered;  /* for a trustee: their answer to the requests has been imported */
    /* The crew's kit exists. Without trustees, the editor has the lockers. In a trust, the deposit
     * file went out. */
    bool equipped;
    bool revoked;
    char invitation_code[SL_CODE_TEXT]; /* "": not invited yet */
    size_t request_bytes;
    uint8_t request[SL_REQUEST_BYTES_MAX];
};

struct sl_checklist_person {
    char name[SL_ALIAS_MAX + 1];
    enum sl_checklist_role role;
    enum sl_checklist_language language;
    /* names the invitation in the home, which must not show a person's name */
    struct sl_id file_id;
    bool asked, has_contact;
    struct sl_contact_info contact;
    uint8_t rejected_key[SL_SIGN_PUBLIC_BYTES]; /* the key whose code differed, or zeros */
    struct sl_checklist_progress progress;
};

struct sl_checklist_keeper {
    struct sl_keeper_info info; /* without id and shard; url "": an invitation is awaited */
    enum sl_checklist_language language;
    bool asked;
    bool exposed;                  /* a stranger may have its credentials: new ones are needed */
    struct sl_secret *credentials; /* NULL once the production has them */
};

/* A trust's checklist gives the key of `film` to the trustees. Its one editor is the deputy. */
struct sl_checklist_trust {
    char film[SL_ALIAS_MAX + 1];                 /* "": this is an ordinary checklist */
    char receipt[SL_CODE_TEXT];                  /* as it was typed, if that was right */
    uint8_t daily_key[SL_SIGN_PUBLIC_BYTES];     /* or zeros */
    uint8_t deposited_for[SL_SIGN_PUBLIC_BYTES]; /* another deputy needs another deposit */
    bool saved;                                  /* two trustees have the file, she says */
};

struct sl_checklist {
    char production[SL_ALIAS_MAX + 1], previous[SL_ALIAS_MAX + 1];
    enum sl_situation situation;
    uint8_t need, quorum; /* 0: automatic */
    uint32_t restarts;
    bool creating; /* `init` has begun, so a production of this name is ours */
    bool created;
    bool hold_lifted; /* set for good, because the production may have footage from then on */
    bool compromised;
    bool discarding;  /* a restart has yet to delete the abandoned production */
    bool unreachable; /* no keeper answered when they were last asked */
    bool proxied;     /* the production before a restart used a network proxy */
    size_t locker_count, person_count, keeper_count, answer_count;
    char lockers[SL_CHECKLIST_LOCKERS_MAX][SL_ALIAS_MAX + 1];
    struct sl_checklist_person people[SL_CHECKLIST_PEOPLE_MAX];
    struct sl_checklist_keeper keepers[SL_KEEPERS_MAX];
    struct sl_checklist_answer { /* only the editor can decrypt it */
        char trustee[SL_ALIAS_MAX + 1];
        uint8_t bytes[SL_CHECKLIST_ANSWER_BYTES];
    } answers[SL_CHECKLIST_ANSWERS_MAX];
    struct sl_checklist_trust trust;
};
static inline bool sl_checklist_is_trust(const struct sl_checklist *list)
{
    return list->trust.film[0] != '\0';
}
void sl_checklist_free(struct sl_checklist *list);
SL_OWNED(checklist)

/* The encoding holds credentials, so `out` belongs in guarded memory. */
sl_rc sl_checklist_encode(const struct sl_checklist *list, struct sl_buf *out, struct sl_err *err);
/* Returns SL_E_BROKEN for anything but one whole list. The caller owns *ret. */
sl_rc sl_checklist_decode(struct sl_view in, struct sl_checklist **ret, struct sl_err *err);
