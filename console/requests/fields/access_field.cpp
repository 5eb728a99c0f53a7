#include "console/requests/fields/access_field.h"

#include "shared/api/access_text.h"

#include <algorithm>
#include <utility>

namespace sb::console {

using namespace Qt::StringLiterals;

std::set<qint64> accessLengths(qint64 chosen)
{
    return {0, 900, 1'800, 3'600, 7'200, 14'400, 28'800, 43'200, 86'400, 259'200, 604'800, chosen};
}

AccessField::AccessField(QWidget *parent) : QComboBox(parent)
{
    setObjectName(u"accessSeconds"_s);
    setAccessibleName(tr("Access"));
    setToolTip(tr("During this time, you can reveal the values again without another approval. The "
                  "rule sets the maximum duration"));
    connect(this, &QComboBox::currentIndexChanged, this,
            [this] { m_wanted = currentData().toLongLong(); });
    fill();
}

void AccessField::setSeconds(std::optional<std::int64_t> seconds)
{
    m_wanted = seconds.value_or(0);
    fill();
}

void AccessField::setLimit(std::optional<std::int64_t> seconds)
{
    if (std::exchange(m_limit, seconds) != seconds)
        fill();
}

void AccessField::setDurationRequired(bool isRequired)
{
    if (std::exchange(m_isDurationRequired, isRequired) != isRequired)
        fill();
}

void AccessField::fill()
{
    const qint64 wanted = m_isDurationRequired && m_wanted == 0 ? 3'600 : m_wanted;
    const qint64 chosen = std::min(wanted, m_limit.value_or(wanted));
    std::set<qint64> lengths = accessLengths(chosen);
    if (m_isDurationRequired && chosen > 0)
        lengths.erase(0);
    if (m_limit) {
        lengths.insert(*m_limit);
        lengths.erase(lengths.upper_bound(*m_limit), lengths.end());
    }
    const QSignalBlocker quiet(this);
    clear();
    for (const qint64 each : lengths)
        addItem(each == 0 ? tr("Single reveal")
                : m_isDurationRequired
                    ? tr("%1 from approval").arg(api::accessLengthText(each))
                    : tr("%1 from the first reveal").arg(api::accessLengthText(each)),
                each);
    setCurrentIndex(findData(chosen));
}

std::optional<std::int64_t> AccessField::seconds() const
{
    const std::int64_t chosen = currentData().toLongLong();
    return chosen > 0 ? std::optional(chosen) : std::nullopt;
}

} // namespace sb::console

#include "moc_access_field.cpp"
