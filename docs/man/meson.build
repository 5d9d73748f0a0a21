# SPDX-License-Identifier: GPL-3.0-or-later
# One page for the program and one for each command. tests/story compares them with --help.
install_man('safelight.1', 'safelight-acks.1', 'safelight-app.1', 'safelight-approve.1',
            'safelight-cards.1', 'safelight-check.1', 'safelight-check-in.1',
            'safelight-confirm.1', 'safelight-decrypt.1',
            'safelight-encrypt.1', 'safelight-entry.1', 'safelight-hand-over.1', 'safelight-help.1',
            'safelight-home.1', 'safelight-identify.1', 'safelight-init.1', 'safelight-invite.1',
            'safelight-keep.1', 'safelight-keeper.1', 'safelight-kit.1', 'safelight-letter.1',
            'safelight-locker.1', 'safelight-ls.1', 'safelight-mail.1', 'safelight-mhl.1',
            'safelight-motion.1', 'safelight-mount.1', 'safelight-offload.1',
            'safelight-passphrase.1', 'safelight-person.1', 'safelight-refuse.1',
            'safelight-receive.1',
            'safelight-rehearse.1', 'safelight-release.1', 'safelight-repair.1',
            'safelight-report.1', 'safelight-requests.1', 'safelight-restore.1',
            'safelight-scrub.1', 'safelight-seized.1', 'safelight-send.1', 'safelight-setup.1',
            'safelight-sign.1', 'safelight-signers.1', 'safelight-split.1', 'safelight-status.1',
            'safelight-testimony.1', 'safelight-trustee.1', 'safelight-unlock.1',
            'safelight-version.1', 'safelight-web.1')

# The second names of commands. Each page is a link to the main one.
install_man('safelight-alive.1', 'safelight-open.1', 'safelight-order.1', 'safelight-record.1',
            'safelight-say.1', 'safelight-seal.1', 'safelight-unseal.1', 'safelight-voice.1')
