# CPack: names, dependencies and scripts of the packages.
set(CPACK_PACKAGE_NAME secret-broker)
set(CPACK_PACKAGE_VENDOR "Secret Broker")
# No real mailbox: a domain under .invalid (RFC 2606) can never be registered. Distributors set
# their own contact.
set(SB_PACKAGE_CONTACT "Secret Broker maintainers <secret-broker@packages.invalid>" CACHE STRING "Maintainer that the packages name")
set(CPACK_PACKAGE_CONTACT "${SB_PACKAGE_CONTACT}")
set(CPACK_PACKAGE_VERSION ${PROJECT_VERSION})
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "controls who can change or read secrets in other systems")
set(CPACK_COMPONENTS_ALL ${SB_PROGRAMS})
set(CPACK_COMPONENTS_GROUPING IGNORE)
# Allow files outside /usr.
set(CPACK_SET_DESTDIR ON)
set(CPACK_INSTALL_PREFIX /usr)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/before_packing.cmake)
set(CPACK_SB_COMMIT_FILE ${SB_COMMIT_FILE})
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_SOURCE_DIR}/with_commit.cmake)
set(CPACK_THREADS 0)

set(about "Secret Broker controls who can change or read secrets in other systems, such
as Vault. A developer requests a new value or asks to see one. A policy selects
the approvers. After their approval, an agent next to the secret store does the
work. Every step is in the audit trail.
")
set(CPACK_COMPONENT_SERVER_DESCRIPTION "${about}\nThis package has the server, a REST API with its data in PostgreSQL.")
set(CPACK_COMPONENT_AGENT_DESCRIPTION "${about}\nThis package has the agent, which runs next to the secret store: Vault,\nAWS Secrets Manager or Parameter Store, Azure Key Vault, Google Secret Manager,\nKubernetes or a directory of files. It needs no open port.")
set(CPACK_COMPONENT_CLI_DESCRIPTION "${about}\nThis package has sbctl, the command line for all users.")
set(CPACK_COMPONENT_CONSOLE_DESCRIPTION "${about}\nThis package has the desktop program for all users.")

set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_DEBIAN_PACKAGE_SECTION admin)
set(CPACK_DEBIAN_PACKAGE_PRIORITY optional)
foreach(component SERVER AGENT CLI CONSOLE)
    string(TOLOWER ${component} lower)
    set(CPACK_DEBIAN_${component}_PACKAGE_NAME secret-broker-${lower})
endforeach()
# Qt loads the PostgreSQL plugin by name at run time, so dpkg-shlibdeps does not find it.
set(CPACK_DEBIAN_SERVER_PACKAGE_DEPENDS "adduser, procps, libqt6sql6-psql")
set(CPACK_DEBIAN_SERVER_PACKAGE_RECOMMENDS "ca-certificates, postgresql-client")
set(CPACK_DEBIAN_SERVER_PACKAGE_SUGGESTS "postgresql, haproxy, secret-broker-cli")
set(CPACK_DEBIAN_AGENT_PACKAGE_DEPENDS "adduser")
set(CPACK_DEBIAN_AGENT_PACKAGE_RECOMMENDS "ca-certificates")
set(CPACK_DEBIAN_CONSOLE_PACKAGE_RECOMMENDS "ca-certificates, gnome-keyring | kwalletmanager, qt6-wayland")
set(CPACK_DEBIAN_CLI_PACKAGE_RECOMMENDS "bash-completion, ca-certificates, openssh-client")
foreach(component server agent)
    string(TOUPPER ${component} upper)
    set(control ${CMAKE_CURRENT_SOURCE_DIR}/debian/${component})
    set(CPACK_DEBIAN_${upper}_PACKAGE_CONTROL_EXTRA ${control}/postinst ${control}/prerm ${control}/postrm)
endforeach()

# The RPMs hold the bundle. Debian's libraries have names and versions that Fedora and RHEL lack.
set(CPACK_RPM_COMPONENT_INSTALL ON)
set(CPACK_RPM_FILE_NAME RPM-DEFAULT)
set(CPACK_RPM_PACKAGE_RELEASE 1)
set(CPACK_RPM_PACKAGE_LICENSE "None named")
set(CPACK_RPM_PACKAGE_GROUP "System Environment/Daemons")
# Otherwise they would offer the bundled libraries to other packages. The version of glibc is that of the sysroot in bundle/conda.lock.
set(CPACK_RPM_PACKAGE_AUTOREQPROV no)
set(CPACK_RPM_PACKAGE_REQUIRES "libc.so.6(GLIBC_2.28)(64bit)")
set(CPACK_RPM_AGENT_PACKAGE_REQUIRES "${CPACK_RPM_PACKAGE_REQUIRES}")
set(CPACK_RPM_AGENT_PACKAGE_REQUIRES_PRE "shadow-utils")
# The programs are already stripped, and the dates come from the changelog. In FIPS mode, rpm needs SHA-256 (8) for the files.
string(JOIN "\n%define " CPACK_RPM_SPEC_MORE_DEFINE "" "__os_install_post %{nil}" "_build_id_links none" "use_source_date_epoch_as_buildtime 1"
    "_buildhost localhost" "_binary_payload w2.xzdio" "_binary_filedigest_algorithm 8")
set(CPACK_RPM_EXCLUDE_FROM_AUTO_FILELIST_ADDITION
    /etc /usr/lib/systemd /usr/lib/systemd/system /usr/share/man /usr/share/man/man1 /usr/share/man/man8 /usr/share/doc /usr/share/licenses
    /usr/share/bash-completion /usr/share/bash-completion/completions /usr/share/zsh /usr/share/zsh/site-functions
    /usr/share/fish /usr/share/fish/vendor_completions.d /usr/share/applications /usr/share/metainfo /usr/share/icons
    /usr/share/icons/hicolor /usr/share/icons/hicolor/scalable /usr/share/icons/hicolor/scalable/apps)
foreach(component AGENT CLI CONSOLE)
    string(TOLOWER ${component} lower)
    set(CPACK_RPM_${component}_PACKAGE_NAME secret-broker-${lower})
    set(CPACK_RPM_${component}_PACKAGE_SUMMARY "${CPACK_PACKAGE_DESCRIPTION_SUMMARY}")
endforeach()
# From 4.19 on, rpm requires the owners of files by name. The scripts below create them.
set(CPACK_RPM_AGENT_PACKAGE_PROVIDES "user(secret-broker-agent), group(secret-broker-agent)")
set(CPACK_RPM_AGENT_PRE_INSTALL_SCRIPT_FILE ${CMAKE_CURRENT_SOURCE_DIR}/rpm/pre)
set(CPACK_RPM_AGENT_POST_INSTALL_SCRIPT_FILE ${CMAKE_CURRENT_SOURCE_DIR}/rpm/post)
set(CPACK_RPM_AGENT_PRE_UNINSTALL_SCRIPT_FILE ${CMAKE_CURRENT_SOURCE_DIR}/rpm/preun)
set(CPACK_RPM_AGENT_POST_UNINSTALL_SCRIPT_FILE ${CMAKE_CURRENT_SOURCE_DIR}/rpm/postun)
set(CPACK_RPM_AGENT_USER_FILELIST "%config(noreplace) %attr(0640,root,secret-broker-agent) /etc/secret-broker/agent.env")

include(CPack)
