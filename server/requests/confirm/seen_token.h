// A token lists what a person was shown, as one short hash for each fact. It needs no storage, and
// stays valid if a fact goes away.
#pragma once

#include "shared/core/result.h"

#include <QSet>
#include <QString>
#include <QUuid>

namespace sb::domain {

class SeenToken
{
public:
    /// Fails with InvalidValue.
    [[nodiscard]] static core::Result<SeenToken> fromText(const QString &text);

    void add(const QUuid &requestId, const QString &fact);
    [[nodiscard]] bool has(const QUuid &requestId, const QString &fact) const;

    [[nodiscard]] QString toText() const;

private:
    QSet<QByteArray> m_hashes;
};

} // namespace sb::domain
