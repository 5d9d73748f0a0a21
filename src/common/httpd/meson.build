# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('address.c', 'httpd.c', 'owner.c', 'watch.c')
