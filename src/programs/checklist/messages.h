/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The paragraphs of the messages that the administrator sends during setup.
 */
#pragma once

#include "checklist/list.h"

enum sl_message {
    SL_MESSAGE_ASK_TRUSTEE,
    SL_MESSAGE_ASK_EDITOR,
    SL_MESSAGE_ASK_KEEPER,
    SL_MESSAGE_NEW_KEY,
    SL_MESSAGE_REPLACES,
    SL_MESSAGE_INVITE_TRUSTEE,
    SL_MESSAGE_WITH_REQUEST,
    SL_MESSAGE_INVITE_EDITOR,
    SL_MESSAGE_RETURN_REQUEST,
    SL_MESSAGE_REQUEST,
    SL_MESSAGE_ANSWERS,
    SL_MESSAGE_KIT,
    SL_MESSAGE_HAS_KEY,
    SL_MESSAGE_REHEARSAL,
    SL_MESSAGE_DEPOSIT_TRUSTEE,
    SL_MESSAGE_DEPOSIT_DEPUTY,
};

const char *sl_message_text(enum sl_message which, enum sl_checklist_language language);
