/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declares the OpenSSL type names that crypto/internal.h mentions. A page has no OpenSSL:
 * page/common/crypto.c replaces it.
 */
#pragma once

typedef struct page_no_md EVP_MD;
typedef struct page_no_cipher EVP_CIPHER;
typedef struct page_no_mac EVP_MAC;
typedef struct page_no_kdf EVP_KDF;
