/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The meaning of a message: its kind, values and causes. The code that writes a message also gives
 * it a tag, and the meaning then travels beside the text. Programs and screens act on the meaning,
 * so the text can be reworded or translated. page/ui/messages/ has a sentence for each kind.
 */
#pragma once

#include <safelight/err.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Every member may be NULL, and so may the pointer to a tag. */
struct sl_tag {
    const char *kind;
    /* The error that led to this message. A message without a kind takes over its meaning. */
    const struct sl_err *cause;
    const char *code; /* only for an error: its reason code, which is `error_kind` in JSON */
    /* The values, escaped as in the text. */
    const char *keeper, *keepers, *roll, *locker, *file, *clips, *name, *address, *others, *wanted;
    const uint64_t *count, *needed, *speed, *word;
};

/* Each takes further members: SL_TAG("keeper-failed", .keeper = alias, .cause = &cause). */
#define SL_TAG(...)   (&(const struct sl_tag){ .kind = __VA_ARGS__ })
#define SL_CAUSE(...) (&(const struct sl_tag){ .cause = __VA_ARGS__ })
#define SL_CODE(...)  (&(const struct sl_tag){ .code = __VA_ARGS__ })
#define SL_NUMBER(n)  (&(const uint64_t){ (uint64_t)(n) })

struct sl_meaning sl_meaning_of(const struct sl_tag *tag);
/* Returns whether the message or one of its causes has this kind. */
bool sl_meaning_has_kind(const struct sl_meaning *meaning, const char *kind);
/* Returns whether a server refused to answer, which says nothing about the data that it stores. */
bool sl_meaning_is_refusal(const struct sl_meaning *meaning);
/* Records the meaning of advice that was appended to a message, as the last of its causes. */
void sl_meaning_append_advice(struct sl_meaning *meaning, const struct sl_err *advice);

struct sl_meaning_value {
    unsigned depth; /* 0: the message, 1: its cause, and so on */
    char name[16];
    bool is_number;
    const char *text;
};

/* Reads the value at *offset, which starts at 0, and advances it. Returns false at the end. */
bool sl_meaning_next_value(const struct sl_meaning *meaning, size_t *offset,
                           struct sl_meaning_value *ret);
