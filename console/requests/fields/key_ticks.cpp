#include "console/requests/fields/key_ticks.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

KeyTicks::KeyTicks(QWidget *parent) : KeyCard(parent)
{
    m_names->setObjectName(u"names"_s);
    m_names->setTabChangesFocus(true);
    m_names->setPlaceholderText(tr("One key per line. Leave empty to read all keys."));
    m_names->setFixedHeight(fontMetrics().height() * 3 + spacing::two);
    m_names->setAccessibleName(tr("Keys to read"));
    m_names->setAccessibleDescription(m_names->placeholderText());
    (new QVBoxLayout(m_others))->addWidget(m_names);
    addLine(*m_others);
    const auto type = [this] {
        m_others->show();
        m_names->setFocus();
    };
    QPushButton *other = addLink({.name = u"otherKey"_s,
                                  .text = tr("Other &key"),
                                  .run = type,
                                  .what = tr("Enter keys that are not listed")});
    other->setIcon(icon(u"add"_s, Tone::Info));
    setFocusProxy(other);
    connect(m_names, &QPlainTextEdit::textChanged, this, &KeyTicks::edited);
}

void KeyTicks::setKeys(const QStringList &keys)
{
    // Leave names that are being typed in the text field, because one may be the start of a longer
    // name.
    const QStringList typing = m_names->hasFocus() ? typedKeys() : QStringList();
    QStringList others = keys;
    for (const auto &[name, box] : m_boxes)
        box->setChecked(!typing.contains(name) && others.removeAll(name) > 0);
    if (others != typedKeys())
        m_names->setPlainText(others.join(u'\n'));
    m_others->setVisible(m_boxes.empty() || !others.isEmpty() || m_names->hasFocus());
}

void KeyTicks::offerKeys(const std::vector<api::SecretKey> &known)
{
    if (std::exchange(m_known, known) == known)
        return;
    const QStringList chosen = keys();
    for (const auto &[name, box] : std::exchange(m_boxes, {}))
        delete box->parentWidget();
    for (std::size_t at = 0; at < std::min(known.size(), maxKnownRows); ++at)
        addBox(known[at]);
    setKeys(chosen);
}

void KeyTicks::addBox(const api::SecretKey &key)
{
    auto *line = new QFrame(this);
    auto *box = new QCheckBox(line);
    const QString name = oneLine(key.name);
    box->setObjectName(u"read-"_s + key.name);
    box->setFont(fontOf(TextRole::Mono));
    box->setText(
        box->fontMetrics().elidedText(name, Qt::ElideMiddle, scaled(320)).replace(u'&', u"&&"_s));
    box->setAccessibleName(name);
    box->setToolTip(tr("<p>Request the value of %1</p>").arg(name.toHtmlEscaped()));
    auto *parts = new QHBoxLayout(line);
    parts->setContentsMargins(14, 10, 14, 10);
    parts->addWidget(box, 1);
    parts->addWidget(makeLabel(TextRole::Small, lastSetText(key), line));
    addLine(*line, static_cast<int>(m_boxes.size()));
    m_boxes.emplace_back(key.name, box);
    connect(box, &QCheckBox::toggled, this, &KeyTicks::edited);
}

QStringList KeyTicks::typedKeys() const
{
    QStringList names;
    for (const QString &line : m_names->toPlainText().split(u'\n', Qt::SkipEmptyParts)) {
        if (!line.trimmed().isEmpty())
            names.append(line.trimmed());
    }
    return names;
}

QStringList KeyTicks::keys() const
{
    QStringList names;
    for (const auto &[name, box] : m_boxes) {
        if (box->isChecked())
            names.append(name);
    }
    names += typedKeys();
    names.removeDuplicates();
    return names;
}

} // namespace sb::console

#include "moc_key_ticks.cpp"
