# SPDX-License-Identifier: GPL-3.0-or-later
sources = files('folder.c', 'mount.c', 'serve.c')
