/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the people and kits of a production, with their access.
 */
#ifndef SAFELIGHT_PEOPLE_H
#define SAFELIGHT_PEOPLE_H

#include <stdbool.h>
#include <stdint.h>

#include <safelight/codes.h>
#include <safelight/context.h>
#include <safelight/err.h>
#include <safelight/key_location.h>

enum sl_person_role { SL_PERSON_ADMIN, SL_PERSON_TRUSTEE, SL_PERSON_MEMBER, SL_PERSON_KIT };
struct sl_person_line {
    char alias[65];
    char key[65];            /* their signing key in hex; a prefix of it also identifies them */
    char code[SL_CODE_TEXT]; /* verification code of that key */
    enum sl_person_role role;
    /* when the administrator added them, as claimed; seconds since 1970, 0: not known */
    int64_t named;
    int64_t wrote; /* claimed time of their newest entry; 0: none */
    bool revoked;
    bool accepted;  /* trustees: the share was acknowledged */
    uint64_t rolls; /* trusted rolls offloaded with this key */
    unsigned locker_count;
    struct {
        char alias[65];
        /* false: only requested; the answers are encrypted, so the outcome is unknown */
        bool granted;
    } lockers[64];
    unsigned offloaded_count;
    /* lockers that they have offloaded to, as far as this key folder can read */
    char offloaded[64][65];
    unsigned keeper_count; /* for a kit; otherwise 0 */
    struct {
        char alias[65];
        bool known; /* false: added after the kit was made, so the kit sends it nothing */
        bool moved; /* moved after the kit was made, so the kit has its old address */
    } keepers[32];
    /* The verification code of the last invitation that this key folder wrote for them, to compare
     * when they call. It is "" if this key folder wrote none, and once they have accepted it or
     * written an entry. */
    char invitation_code[SL_CODE_TEXT];
    bool paused; /* an undecided revocation names this key (key_work.h) */
};
typedef sl_rc sl_person_each(void *ctx, const struct sl_person_line *line, struct sl_err *err);
/* List all people and kits of the production, according to the journal. *untrusted_entries
 * receives the number of journal entries that are not trusted. */
sl_rc sl_person_list(struct sl *sl, const struct sl_key_location *at, sl_person_each *each,
                     void *ctx, uint64_t *untrusted_entries, struct sl_err *err);

#endif
