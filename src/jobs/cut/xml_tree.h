/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A compact copy of the elements of an XML cut, which may refer to each other in any order.
 * Elements are numbered in document order, so the descendants of element e are e + 1 up to its
 * `end`. Element 0 means "none": it has no name, text, attributes or children.
 */
#pragma once

#include "cut/internal.h"

#define CUT_ROOT 1u

struct cut_element {
    uint32_t parent, end;
    /* Offsets in `strings`. The name is followed by the names and values of attributes, and "". */
    uint32_t name, text;
    bool visited;
};

struct cut_tree {
    struct cut_element *elements;
    size_t count, capacity;
    struct sl_buf strings;
    struct cut_id *ids; /* sorted by id, then by element name */
    size_t id_count, id_capacity;
};

struct cut_xml_format {
    const char *name, *root;
    const char *ignored;           /* elements to drop with their content, with '|' between them */
    const char *const *attributes; /* to keep; ends with NULL */
    sl_rc (*report)(const struct cut_parser *p, struct cut_tree *t, struct sl_err *err);
};
extern const struct cut_xml_format cut_fcp7, cut_fcpxml, cut_mlt;

/* `names` has '|' between alternatives. */
bool sl_cut_xml_has_name(const struct cut_tree *t, uint32_t e, const char *names);
uint32_t sl_cut_xml_child(const struct cut_tree *t, uint32_t e, const char *names);
/* Returns the first child whose attribute has this value. */
uint32_t sl_cut_xml_child_with_attribute(const struct cut_tree *t, uint32_t e,
                                         const char *attribute, const char *value);
struct sl_view sl_cut_xml_text(const struct cut_tree *t, uint32_t e);
struct sl_view sl_cut_xml_attribute(const struct cut_tree *t, uint32_t e, const char *name);
/* Finds an element by its name and an id that sl_cut_xml_text() or sl_cut_xml_attribute() returned.
 * The one with the most content is the definition. */
uint32_t sl_cut_xml_find_by_id(const struct cut_tree *t, const char *name, struct sl_view id);
/* Returns true only the first time, and never for element 0. */
bool sl_cut_xml_mark_if_unvisited(struct cut_tree *t, uint32_t e);
