#include "shared/core/setting_quotes.h"

using namespace Qt::StringLiterals;

namespace sb::core {

QString validateQuotes(const QString &name, const QString &value)
{
    const QString text = value.trimmed();
    const bool isQuoted = text.size() > 1 && text.front() == text.back() &&
                          (text.front() == u'"' || text.front() == u'\'');
    return isQuoted ? name + u" has quotes around its value, which “docker --env-file” does not "
                             u"strip. Remove them unless they are part of the value."_s
                    : QString();
}

} // namespace sb::core
