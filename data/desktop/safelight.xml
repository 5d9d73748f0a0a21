<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: GPL-3.0-or-later
     The file and media types that open the window: kits and camera cards. Desktops already
     recognise a card with a DCIM folder (x-content/image-dcf). -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-safelight-kit">
    <comment>Safelight kit</comment>
    <comment xml:lang="ar">عُدة Safelight</comment>
    <comment xml:lang="fa">کیت Safelight</comment>
    <comment xml:lang="fr">kit Safelight</comment>
    <icon name="safelight"/>
    <glob pattern="*.kit"/>
  </mime-type>
  <mime-type type="x-content/x-safelight-card">
    <comment>camera card</comment>
    <comment xml:lang="ar">بطاقة كاميرا فيلم</comment>
    <comment xml:lang="fa">کارت دوربین فیلم‌برداری</comment>
    <comment xml:lang="fr">carte de caméra</comment>
    <treemagic>
      <treematch path="PRIVATE/M4ROOT" type="directory" non-empty="true"/>
      <treematch path="PRIVATE/XDROOT" type="directory" non-empty="true"/>
      <treematch path="PRIVATE/AVCHD" type="directory" non-empty="true"/>
      <treematch path="M4ROOT" type="directory" non-empty="true"/>
      <treematch path="XDROOT" type="directory" non-empty="true"/>
      <treematch path="BPAV" type="directory" non-empty="true"/>
      <treematch path="XFVC" type="directory" non-empty="true"/>
      <treematch path="CONTENTS/CLIPS001" type="directory" non-empty="true"/>
      <treematch path="CONTENTS/VIDEO" type="directory" non-empty="true"/>
    </treemagic>
  </mime-type>
</mime-info>
