/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A person's 24 words, as they are typed from paper.
 */
#pragma once

#include <safelight.h>

#include "api/dishonest_member.h"

static inline struct sl_phrase words_of(struct team *c, const char *who)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_key_location at = world_at(&c->w, who);
    struct sl_phrase words = { 0 };

    CHECK_EQ(world_finish(&c->w, sl, sl_phrase_show(sl, &at, &words, &c->w.err)), SL_OK);
    return words;
}

#define SAID 600u

/* As one writes them down; word `wrong` (from 1) is `instead`. */
static inline const char *said(const struct sl_phrase *w, unsigned wrong, const char *instead)
{
    static char text[SAID];
    size_t used = 0;

    for (unsigned i = 0; i < SL_PHRASE_LENGTH; i++)
        used += (size_t)snprintf(text + used, sizeof text - used, "%s%c",
                                 i + 1 == wrong ? instead : w->word[i], i % 6 == 5 ? '\n' : ' ');
    return text;
}

/* A descriptor that gives `text` and ends. */
static inline int pipe_of(const char *text)
{
    int ends[2];

    world_must(pipe(ends) == 0, "pipe");
    world_must(write(ends[1], text, strlen(text)) == (ssize_t)strlen(text), "write");
    (void)close(ends[1]);
    return ends[0];
}

/* A home and a card out of words. */
static inline sl_rc come_back(struct team *c, const char *who, const char *text, const char *card)
{
    struct sl *sl = world_start(&c->w, NULL);
    struct sl_person_restore job = { .at = world_at(&c->w, who),
                                     .phrase = { .fd = pipe_of(text), .contact = card },
                                     .out = team_paper(c, who, "card") };
    struct sl_person_restored come;
    sl_rc rc = world_finish(&c->w, sl, sl_person_restore(sl, &job, &come, &c->w.err));

    (void)close(job.phrase.fd);
    return rc;
}
