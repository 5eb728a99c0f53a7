# sb_embed(NAME PREFIX ROOT FILE…): adds the library sb_NAME_files, which embeds the files under ROOT as the resources :/PREFIX/…. Changing
# these files then doesn't recompile anything else.
function(sb_embed name prefix root)
    set(entries "")
    foreach(file IN LISTS ARGN)
        cmake_path(RELATIVE_PATH file BASE_DIRECTORY ${root} OUTPUT_VARIABLE alias)
        string(APPEND entries "<file alias=\"${alias}\">${file}</file>\n")
    endforeach()
    file(CONFIGURE OUTPUT ${name}.qrc @ONLY CONTENT "<RCC><qresource prefix=\"/@prefix@\">\n@entries@</qresource></RCC>\n")
    qt_add_resources(sources ${CMAKE_CURRENT_BINARY_DIR}/${name}.qrc OPTIONS ${SB_RCC_OPTIONS})
    sb_add_library(sb_${name}_files SOURCES ${sources} PUBLIC Qt6::Core)
endfunction()

file(GLOB_RECURSE migrations CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/sql/*.sql)
list(REMOVE_ITEM migrations ${PROJECT_SOURCE_DIR}/sql/schema.sql)
sb_embed(migrations sql ${PROJECT_SOURCE_DIR}/sql ${migrations})
file(GLOB pages CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/web/*)
list(FILTER pages INCLUDE REGEX "\\.(html|js|css|svg)$")
sb_embed(web web ${PROJECT_SOURCE_DIR}/resources/web ${pages})
# List each new file under description/ in description.qrc. tst_openapi checks this.
qt_add_resources(description openapi/description.qrc OPTIONS ${SB_RCC_OPTIONS})
sb_add_library(sb_description_files SOURCES ${description} PUBLIC Qt6::Core)

# Each subject is one library, and may use the ones before it. tests/architecture/tst_include_edges.cpp defines the exact order.
set(below sb_api sb_checks sb_codec sb_contract sb_core sb_crypto sb_lock sb_model sb_outbound sb_process Qt6::HttpServer Qt6::Network Qt6::Sql)
macro(sb_add_subject name)
    sb_add_library(sb_server_${name} FOLDERS ${name} PUBLIC ${below} ${ARGN})
    set(below sb_server_${name})
endmacro()

sb_add_subject(platform MOC PRIVATE sb_migrations_files OpenSSL::Crypto PkgConfig::cjose PkgConfig::fido2 PkgConfig::libpq PkgConfig::oath
    PkgConfig::sodium prometheus-cpp::core unistring)
sb_add_subject(projects)
sb_add_subject(openapi PRIVATE sb_description_files)
sb_add_subject(identity PRIVATE sb_qr zxcvbn)
foreach(subject policies agents audit middleware locks inventory requests)
    sb_add_subject(${subject})
endforeach()
sb_add_subject(notifications PRIVATE CURL::libcurl)
foreach(subject gitops config execution maintenance)
    sb_add_subject(${subject})
endforeach()
sb_add_subject(kms sb_vault PRIVATE PkgConfig::p11kit ${CMAKE_DL_LIBS})
sb_add_subject(events)
sb_add_subject(app MOC PRIVATE sb_web_files)
sb_add_subject(commands PRIVATE PkgConfig::libpq)
sb_add_program(sb-server SOURCES commands/main.cpp LIBS sb_server_commands sb_wiping_heap)

# sb-server finds these scripts relative to itself, in a build directory just as in the package.
foreach(script backup restore database-login)
    configure_file(${PROJECT_SOURCE_DIR}/scripts/${script} ${CMAKE_BINARY_DIR}/lib/secret-broker/${script} COPYONLY)
endforeach()
