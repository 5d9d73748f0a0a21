/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of acts (kinds of abuse) that a testimony can describe. The codes are from the HURIDOCS
 * Micro-thesauri, lists 4 and 5, which relief funds and archives use.
 */
#include <safelight.h>

#include "base/message.h"

/* Returns row `index` of the table of kinds of abuse, or false after the last row. */
bool sl_abuse_type_at(size_t index, struct sl_abuse_type *ret)
{
    const struct sl_abuse_type acts[] = {
        { "summons", "", _("summoned") },
        { "interrogation", "", _("interrogated") },
        { "arrest", "030101000000", _("arrested") },
        { "detention", "030102000000", _("held in custody or prison") },
        { "house-arrest", "030105000000", _("house arrest") },
        { "raid", "040101000000", _("a home or an office was raided") },
        { "confiscation", "130107000000", _("property was confiscated") },
        { "passport", "", _("a passport was taken") },
        { "travel-ban", "050106000000", _("not allowed to travel") },
        { "exile", "050102000000", _("driven into exile") },
        { "threat", "020103010100", _("threatened") },
        { "threat-family", "020103010200", _("the family was threatened") },
        { "threat-colleagues", "020103010300", _("colleagues were threatened") },
        { "death-threat", "020103020000", _("threatened with death") },
        { "surveillance", "020103030000", _("placed under surveillance") },
        { "torture", "020111110000", _("tortured") },
        { "flogging", "030102000000", _("flogged") },
        { "charge", "", _("charged") },
        { "sentence", "", _("sentenced") },
        { "appeal", "", _("an appeal was decided") },
        { "censorship", "100101000000", _("censored") },
        { "work-banned", "100103000000", _("the film was banned") },
        { "withdraw", "150100000000", _("pressed to withdraw the film") },
        { "defamation", "140101000000", _("slandered in public") },
        { "work-lost", "", _("lost their work") },
        { "other", "", _("something else") },
    };

    if (index >= sizeof acts / sizeof *acts)
        return false;
    *ret = acts[index];
    return true;
}
