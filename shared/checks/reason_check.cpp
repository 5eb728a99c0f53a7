#include "shared/checks/reason_check.h"

#include <algorithm>

namespace sb::checks {

using namespace Qt::StringLiterals;

core::Result<void> checkReason(const QString &reason, const core::SecretBytes &value)
{
    constexpr qsizetype minSecretBytes = 8;
    constexpr qsizetype minSecretLetters = 16;
    const QByteArrayView typed = QByteArrayView(value.view()).trimmed();
    const QByteArray text = reason.toUtf8();
    const qsizetype at = typed.size() < minSecretBytes ? -1 : text.indexOf(typed);
    if (at < 0)
        return {};
    // Decode the reason's copy, so that a value that isn't in the reason never ends up in a
    // QString.
    const QString found = QString::fromUtf8(text.sliced(at, typed.size()));
    if (found.size() < minSecretLetters &&
        std::ranges::all_of(found, [](QChar each) { return each.isLetter(); }))
        return {};
    return core::failure(core::ErrorCode::InvalidValue,
                         u"The reason contains one of the new values, and other people can read "
                         u"it. Remove the value from the reason."_s,
                         u"/justification"_s);
}

} // namespace sb::checks
