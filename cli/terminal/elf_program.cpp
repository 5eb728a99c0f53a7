#include "cli/terminal/elf_program.h"

#include "shared/core/wording.h"

#include <algorithm>
#include <cstring>
#include <link.h>

#include <QFile>
#include <QFileInfo>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns the path of the program's dynamic loader, or an empty string if it has none or was built
/// for a different ELF class.
QString loaderIn(const QByteArray &head)
{
    const auto size = static_cast<std::size_t>(head.size());
    ElfW(Ehdr) file{};
    std::memcpy(&file, head.constData(), std::min(sizeof file, size));
    if (file.e_phentsize != sizeof(ElfW(Phdr)) || file.e_phoff > size)
        return {};
    for (std::size_t number = 0; number < file.e_phnum; ++number) {
        ElfW(Phdr) part{};
        const std::size_t at = file.e_phoff + number * sizeof part;
        if (at + sizeof part > size)
            break;
        std::memcpy(&part, head.constData() + at, sizeof part);
        if (part.p_type == PT_INTERP && part.p_offset < size &&
            part.p_filesz <= size - part.p_offset)
            return QFile::decodeName(head.constData() + part.p_offset);
    }
    return {};
}

} // namespace

QString validateElf(const QByteArray &head)
{
    const QString loader = loaderIn(head);
    const QFileInfo file(loader);
    if (loader.isEmpty() || (file.isFile() && file.isExecutable()))
        return {};
    return u"was built for another system: its loader %1 is missing."_s.arg(core::quoted(loader));
}

} // namespace sb::cli
