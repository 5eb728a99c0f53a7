#include "console/policies/channels_editor.h"

#include "console/policies/line_buttons.h"
#include "console/style/text_style.h"
#include "console/texts/workflow_text.h"
#include "shared/api/typed_input.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

ChannelsEditor::ChannelsEditor(QWidget *parent)
    : QWidget(parent),
      m_people(new TickList({{tr("Email approvers"), u"email:approvers"_s},
                             {tr("Email requester"), u"email:requester"_s}},
                            tr("Keep these people updated on their requests"), this)),
      m_column(new QVBoxLayout(this))
{
    const auto add = [this] {
        addLine(u"email:"_s);
        m_lines.back().kind->setFocus();
    };
    m_add = makeLineAdder({u"addChannel"_s, tr("Add address"), add,
                           tr("Notify an email address, Slack, Teams or a webhook")},
                          parent);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(spacing::half);
    m_column->addWidget(m_people);
    setFocusProxy(m_people->focusProxy());
    connect(m_people, &TickList::edited, this, &ChannelsEditor::edited);
}

void ChannelsEditor::offerOnlyAddresses()
{
    m_people->hide();
    setFocusProxy(m_add);
}

void ChannelsEditor::addLine(const QString &channel)
{
    auto *widget = new QWidget(this);
    auto *kind = new QComboBox(widget);
    kind->setObjectName(u"channelKind"_s);
    kind->setAccessibleName(tr("Channel"));
    kind->setToolTip(tr("Determines the notification format"));
    // Include the channel's own kind, because a newer server may support more kinds.
    QStringList kinds{u"email"_s, u"slack"_s, u"teams"_s, u"webhook"_s,
                      channel.section(u':', 0, 0)};
    kinds.removeDuplicates();
    for (const QString &each : std::as_const(kinds))
        kind->addItem(labelOfChannelKind(each), each);
    kind->setCurrentIndex(kind->findData(channel.section(u':', 0, 0)));
    auto *address = new QLineEdit(channel.section(u':', 1), widget);
    address->setObjectName(u"channelAddress"_s);
    address->setAccessibleName(tr("Address"));
    address->setToolTip(tr("An email address or incoming webhook URL"));
    address->setCursorPosition(0);
    const auto explain = [kind, address] {
        address->setPlaceholderText(kind->currentData() == u"email"_s
                                        ? u"security@example.org"_s
                                        : tr("Webhook URL (https://…)"));
    };
    explain();
    const auto remove = [this, widget] {
        m_add->setFocus();
        removeLine(widget);
        Q_EMIT edited();
    };
    auto *row = new QHBoxLayout(widget);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::one);
    row->addWidget(kind);
    row->addWidget(address, 1);
    row->addWidget(makeLineRemover({u"removeChannel"_s, tr("Remove address"), remove,
                                    tr("Stop sending notifications to this address")},
                                   widget));
    m_column->addWidget(widget);
    widget->show();
    m_lines.push_back({.widget = widget, .kind = kind, .address = address});
    connect(kind, &QComboBox::currentIndexChanged, address, explain);
    connect(kind, &QComboBox::currentIndexChanged, this, &ChannelsEditor::edited);
    connect(address, &QLineEdit::textChanged, this, &ChannelsEditor::edited);
}

void ChannelsEditor::removeLine(QWidget *widget)
{
    std::erase_if(m_lines, [widget](const Line &line) { return line.widget == widget; });
    widget->hide();
    widget->deleteLater();
}

void ChannelsEditor::setValue(const QStringList &channels)
{
    m_original = channels;
    while (!m_lines.empty())
        removeLine(m_lines.back().widget);
    m_people->setValue(channels);
    const QStringList ticked = m_people->value();
    for (const QString &channel : channels) {
        if (!ticked.contains(channel))
            addLine(channel);
    }
}

QStringList ChannelsEditor::value() const
{
    QStringList channels = m_people->value();
    for (const Line &line : m_lines) {
        if (const QString address = line.address->text().trimmed(); !address.isEmpty())
            channels.append(line.kind->currentData().toString() + u':' + address);
    }
    channels.removeDuplicates();
    // If the channels are the same, keep their original order. Reordering them would look like a
    // change in the audit trail.
    return std::is_permutation(channels.begin(), channels.end(), m_original.begin(),
                               m_original.end())
               ? m_original
               : channels;
}

QString ChannelsEditor::problem() const
{
    for (const Line &line : m_lines) {
        const QString address = line.address->text().trimmed();
        if (address.isEmpty())
            continue;
        const bool isMail = line.kind->currentData() == u"email"_s;
        const bool isUrl = address.startsWith("https://"_L1, Qt::CaseInsensitive);
        if (isMail && isUrl)
            return tr(
                "This is a URL, not an email address. Choose Slack, Teams or Webhook instead.");
        if (isMail && (!address.contains(u'@') || address.contains(u' ')))
            return tr("“%1” is not a valid email address. Enter one address per row.")
                .arg(oneLine(address));
        if (const QString pasted = api::validateTypedAddress(address); isMail && !pasted.isEmpty())
            return tr("“%1” %2.").arg(oneLine(address), pasted);
        if (!isMail && !isUrl)
            return tr("The %1 address must start with https://.").arg(line.kind->currentText());
    }
    return {};
}

} // namespace sb::console

#include "moc_channels_editor.cpp"
