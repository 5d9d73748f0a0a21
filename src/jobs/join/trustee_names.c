/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Joins the trustees' names into one text.
 */
#include "join/trustee_names.h"

#include <stdio.h>
#include <string.h>

#include "base/message.h"

/* Appends one name to a list of the form "ana, bo and cy". */
static void append_to_name_list(char *ret, size_t capacity, size_t index, size_t count,
                                const char *alias)
{
    size_t used = strlen(ret);

    (void)snprintf(ret + used, capacity - used, "%s%s",
                   index == 0          ? ""
                   : index + 1 < count ? _(", ")
                                       : _(" and "),
                   alias);
}

void sl_trustee_names_from_setup(const struct sl_vault *v, struct sl_accepted *ret)
{
    ret->trustee_names[0] = '\0';
    for (size_t i = 0; i < v->trustee_count; i++)
        append_to_name_list(ret->trustee_names, sizeof ret->trustee_names, i, v->trustee_count,
                            v->trustees[i].alias);
}

void sl_trustee_names_update(const struct sl_invitation_evidence *evidence, struct sl_accepted *ret)
{
    ret->replaced = evidence->new_trustee_count > 0;
    if (ret->replaced)
        ret->trustee_names[0] = '\0';
    for (size_t i = 0; i < evidence->new_trustee_count; i++)
        append_to_name_list(ret->trustee_names, sizeof ret->trustee_names, i,
                            evidence->new_trustee_count, evidence->new_trustees[i]);
}
