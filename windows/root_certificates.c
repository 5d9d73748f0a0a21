/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The root certificates against which timestamps are verified: Debian's list, embedded by the
 * build. OpenSSL would read \usr\local\ssl on the current drive, which anyone can create. The list
 * of Windows is incomplete offline, because it downloads each root when first needed.
 */
#include <openssl/err.h>
#include <openssl/pem.h>
#include <stdbool.h>

extern const char sl_root_certificates[]; /* certificates in PEM format */

int __wrap_X509_STORE_set_default_paths(X509_STORE *store)
{
    BIO *text = BIO_new_mem_buf(sl_root_certificates, -1);
    STACK_OF(X509_INFO) *roots =
        text != NULL ? PEM_X509_INFO_read_bio(text, NULL, NULL, NULL) : NULL;
    bool added = sk_X509_INFO_num(roots) > 0;

    for (int i = 0; added && i < sk_X509_INFO_num(roots); i++)
        added = X509_STORE_add_cert(store, sk_X509_INFO_value(roots, i)->x509) == 1;
    sk_X509_INFO_pop_free(roots, X509_INFO_free);
    BIO_free(text);
    ERR_clear_error();
    return added;
}
