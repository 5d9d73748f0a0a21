/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides for one command when a keeper is read from its received copies (keeper/received.h), and
 * records where that happened.
 */
#pragma once

#include "keeper/received.h"
#include "transfer/connector.h"

/* Change these only while no other thread opens keepers. */
struct sl_received_settings {
    enum sl_received_use use;
    struct sl_received_folders folders;
    char parcels[SL_KEEPER_URL_MAX + 1]; /* a folder of parcels whose entries are read, or "" */
    uint32_t excluded;                   /* bit i: only keeper i itself will do */
    bool announced;                      /* the user was told that a received copy is read */
    bool
        takes_spooled; /* if no keeper answers, the copies get the entries that wait in the spool */
};
/* The vault must have a keeper tracker, which owns the settings. */
struct sl_received_settings *sl_received_settings_of(const struct sl_vault *v);
enum sl_received_use sl_received_copy_read_policy(const struct sl_vault *v);

/* Returns the keepers (bit i: keeper i) that did not answer, and whose received copy is read. */
uint32_t sl_received_keepers_replaced_by_copy(const struct sl_vault *v);
/* Returns those, and the answering keepers for which a received copy has supplied an object. */
uint32_t sl_received_keepers_with_copy_in_use(const struct sl_vault *v);
