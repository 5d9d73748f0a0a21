/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the rolls of a member's journal that go abroad before the originals.
 */
#pragma once

#include "journal/load.h"
#include "packing/source.h"

/* Sets *ret if the roll holds recordings of testimony, proxy clips, or sound that has none. Sound
 * is recognised only in an unlocked locker. An untrusted roll never goes early. */
sl_rc sl_journal_early_judge_roll(const struct sl_source *source, struct sl_journal *j,
                                  const struct sl_roll *roll, bool *ret, struct sl_err *err);
