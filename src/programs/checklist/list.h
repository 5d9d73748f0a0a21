/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What the checklist remembers between commands, and its encoding (docs/format/checklist.md).
 */
#pragma once

#include "checklist/checklist.h"
#include "format/contact.h"
#include "quorum/request.h"

#define SL_LIST_BYTES_MAX    (384u << 10)
#define SL_LIST_ANSWERS_MAX  64u
#define SL_LIST_ANSWER_BYTES 980u /* an answer, encrypted to one recipient */

/* These numbers and the flags are stored: add new ones at the end. */
enum sl_situation { SL_SITUATION_ALONE, SL_SITUATION_ABROAD, SL_SITUATION_TRUSTEES, SL_SITUATIONS };
enum sl_list_role { SL_LIST_TRUSTEE, SL_LIST_EDITOR, SL_LIST_CREW, SL_LIST_ROLES };
enum sl_list_language { SL_LIST_EN, SL_LIST_FA, SL_LIST_AR, SL_LIST_FR, SL_LIST_LANGUAGES };
extern const char *const sl_situation_names[],
    *const sl_list_role_names[], *const sl_list_language_names[]; /* each ends with NULL */

struct sl_list_progress { /* of one person in one production; a restart clears it */
    bool sent;            /* the invitation, or the crew's kit, went out */
    bool confirmed;       /* the codes were the same on the call */
    bool accepted;
    bool forwarded; /* a trustee has been sent the requests; an editor, the answers */
    bool answered;  /* trustee */
    bool equipped;  /* the crew's kit exists; without trustees, the editor has the lockers */
    bool revoked;
    char invitation_code[SL_WORDS_TEXT]; /* "": not invited yet */
    size_t request_bytes;
    uint8_t request[SL_REQUEST_BYTES_MAX];
};

struct sl_list_person {
    char name[SL_ALIAS_MAX + 1];
    enum sl_list_role role;
    enum sl_list_language language;
    struct sl_id file; /* names the invitation in the home, which must not show a person's name */
    bool asked, has_contact;
    struct sl_person_card contact;
    uint8_t rejected[SL_SIGN_PUBLIC_BYTES]; /* the key whose code differed, or zeros */
    struct sl_list_progress progress;
};

struct sl_list_keeper {
    struct sl_keeper_info info; /* without id and shard; url "": an invitation is awaited */
    enum sl_list_language language;
    bool asked;
    bool exposed;                  /* a stranger may have its credentials: new ones are needed */
    struct sl_secret *credentials; /* NULL once the production has them */
};

struct sl_list {
    char production[SL_ALIAS_MAX + 1], previous[SL_ALIAS_MAX + 1];
    enum sl_situation situation;
    uint8_t need, quorum; /* 0: automatic */
    uint32_t restarts;
    bool creating; /* `init` has begun, so a production of this name is ours */
    bool created;
    bool released; /* the hold was lifted once, so the production may have footage */
    bool compromised;
    bool discarding;  /* a restart has yet to delete the abandoned production */
    bool unreachable; /* no keeper answered when they were last asked */
    bool proxied;     /* the production before a restart used a network proxy */
    size_t locker_count, person_count, keeper_count, answer_count;
    char lockers[SL_SETUP_LOCKERS_MAX][SL_ALIAS_MAX + 1];
    struct sl_list_person people[SL_SETUP_PEOPLE_MAX];
    struct sl_list_keeper keepers[SL_KEEPERS_MAX];
    struct sl_list_answer { /* only the editor can decrypt it */
        char trustee[SL_ALIAS_MAX + 1];
        uint8_t bytes[SL_LIST_ANSWER_BYTES];
    } answers[SL_LIST_ANSWERS_MAX];
};
void sl_list_free(struct sl_list *l);
SL_OWNED(list)

/* The encoding holds credentials, so `out` belongs in guarded memory. */
sl_rc sl_list_write(const struct sl_list *l, struct sl_buf *out, struct sl_err *err);
/* Returns SL_E_BROKEN for anything but one whole list. The caller owns *ret. */
sl_rc sl_list_read(struct sl_view in, struct sl_list **ret, struct sl_err *err);
