#include "cli/terminal/elf_program.h"

namespace sb::cli {

QString validateElf(const QByteArray & /*head*/)
{
    return QStringLiteral("was built for another system, such as Linux.");
}

} // namespace sb::cli
