/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The parts of gcc and glibc that Frama-C 25 lacks. Included before every file of a proof.
 */
#pragma once

#include <__fc_define_locale_t.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <time.h>

/* For 64-bit results only: another pointer type is a warning, and so fails the proof. */
#define __builtin_add_overflow stub_add_overflow
#define __builtin_mul_overflow stub_mul_overflow
#define __builtin_popcount     stub_popcount
/* Frama-C's specification lets the result point outside the string. */
#define strpbrk                stub_strpbrk

char *stub_strpbrk(const char *text, const char *wanted);
bool stub_add_overflow(uint64_t a, uint64_t b, uint64_t *ret);
bool stub_mul_overflow(uint64_t a, uint64_t b, uint64_t *ret);
int stub_popcount(unsigned bits);
void explicit_bzero(void *at, size_t len);
