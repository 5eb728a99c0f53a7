#include "console/forms/duration_field.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QEvent>
#include <QHBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds minute(60);
constexpr std::chrono::seconds hour = minute * 60;
constexpr std::chrono::seconds day = hour * 24;

} // namespace

DurationField::DurationField(QWidget *parent)
    : QWidget(parent), m_number(new QSpinBox(this)), m_unit(new QComboBox(this))
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::one);
    row->addWidget(m_number);
    row->addWidget(m_unit);
    row->addStretch(1);
    setFocusProxy(m_number);
    m_number->setObjectName(u"number"_s);
    m_number->setGroupSeparatorShown(true);
    m_number->setMinimumWidth(fontMetrics().averageCharWidth() * 14);
    m_unit->setObjectName(u"unit"_s);
    m_unit->setAccessibleName(tr("Unit"));
    m_unit->setToolTip(tr("Minutes, hours or days"));
    setValue(day);
    connect(m_unit, &QComboBox::currentIndexChanged, this, [this] {
        limitNumber();
        Q_EMIT valueChanged(value());
    });
    connect(m_number, &QSpinBox::valueChanged, this, [this] {
        nameUnits();
        Q_EMIT valueChanged(value());
    });
}

void DurationField::offerUnits(bool withSeconds)
{
    const QSignalBlocker quiet(m_unit);
    m_unit->clear();
    // Few people want seconds, so they are only offered if the value needs them.
    if (withSeconds)
        m_unit->addItem({}, qint64{1});
    for (const std::chrono::seconds each : {minute, hour, day}) {
        if (each <= m_most)
            m_unit->addItem({}, qint64{each.count()});
    }
    nameUnits();
}

void DurationField::nameUnits()
{
    const bool isOne = m_number->value() == 1;
    const auto fitting = [isOne](const QString &one, const QString &many) {
        return isOne ? one : many;
    };
    for (int at = 0; at < m_unit->count(); ++at) {
        const std::chrono::seconds each(m_unit->itemData(at).toLongLong());
        m_unit->setItemText(at, each == day      ? fitting(tr("day"), tr("days"))
                                : each == hour   ? fitting(tr("hour"), tr("hours"))
                                : each == minute ? fitting(tr("minute"), tr("minutes"))
                                                 : fitting(tr("second"), tr("seconds")));
    }
}

std::chrono::seconds DurationField::unit() const
{
    return std::chrono::seconds(m_unit->currentData().toLongLong());
}

void DurationField::limitNumber()
{
    const auto least = (m_least + unit() - std::chrono::seconds(1)) / unit();
    m_number->setRange(static_cast<int>(std::max<std::int64_t>(least, 1)),
                       static_cast<int>(std::max<std::int64_t>(m_most / unit(), 1)));
}

void DurationField::setRange(std::chrono::seconds least, std::chrono::seconds most)
{
    const std::chrono::seconds before = value();
    m_least = least;
    m_most = most;
    setValue(std::clamp(before, least, most));
}

void DurationField::setValue(std::chrono::seconds value)
{
    const QSignalBlocker quiet(this);
    offerUnits(value % minute != std::chrono::seconds(0));
    int at = m_unit->count() - 1;
    while (at > 0 && (value % std::chrono::seconds(m_unit->itemData(at).toLongLong())).count() != 0)
        --at;
    m_unit->setCurrentIndex(at);
    limitNumber();
    m_number->setValue(static_cast<int>(value / unit()));
}

std::chrono::seconds DurationField::value() const
{
    return std::clamp(unit() * m_number->value(), m_least, m_most);
}

bool DurationField::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTipChange)
        m_number->setToolTip(toolTip());
    else if (event->type() == QEvent::DynamicPropertyChange)
        setTone(*m_number, property("tone").toString());
    return QWidget::event(event);
}

} // namespace sb::console

#include "moc_duration_field.cpp"
