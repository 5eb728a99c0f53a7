<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.secret_broker.console</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>LicenseRef-proprietary</project_license>
  <name>Secret Broker</name>
  <summary>Request access to secrets and approve requests</summary>
  <description>
    <p>
      Secret Broker controls who can change or read secrets in other systems, such as Vault. Use this console to request access,
      approve requests, manage agents and policies, and read the audit trail.
    </p>
    <p>The console requires a Secret Broker server run by your organisation.</p>
  </description>
  <launchable type="desktop-id">sb-console.desktop</launchable>
  <categories>
    <category>System</category>
    <category>Security</category>
  </categories>
  <icon type="stock">sb-console</icon>
  <provides>
    <binary>sb-console</binary>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="@PROJECT_VERSION@" date="@release_day@"/>
  </releases>
</component>
