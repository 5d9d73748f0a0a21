/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Where Linux distributions keep their trusted root certificates. The first that exists is used.
 */
#pragma once

static const char *const SL_CERTIFICATE_BUNDLES[] = {
    "/etc/ssl/certs/ca-certificates.crt",                /* Debian, Ubuntu, Arch, Gentoo, NixOS */
    "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem", /* Fedora, Red Hat */
    "/etc/pki/tls/certs/ca-bundle.crt",                  /* older Red Hat */
    "/etc/ssl/ca-bundle.pem",                            /* openSUSE */
    "/var/lib/ca-certificates/ca-bundle.pem",
    "/etc/ssl/cert.pem", /* Alpine */
    "/etc/pki/tls/cacert.pem",
};
#define SL_CERTIFICATE_BUNDLE_COUNT (sizeof SL_CERTIFICATE_BUNDLES / sizeof *SL_CERTIFICATE_BUNDLES)
