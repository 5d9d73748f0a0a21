sources = files('bodies.c', 'dated.c', 'deeds.c', 'founding.c', 'heads.c', 'keep.c', 'invitation.c',
  'manifest_line.c', 'manifest_read.c', 'manifest_write.c', 'name.c', 'pack_head.c', 'part.c',
  'pen.c', 'person.c', 'record.c', 'session.c', 'slip.c', 'slip_body.c', 'speech.c', 'tar.c',
  'telling.c', 'way_back.c')
