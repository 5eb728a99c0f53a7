#include "console/requests/fields/random_value_fields.h"

#include "console/style/text_style.h"
#include "shared/api/generated_text.h"

#include <QHBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

RandomValueFields::RandomValueFields(QWidget *parent)
    : QWidget(parent), m_length(new QSpinBox(this)), m_alphabet(new QLineEdit(this))
{
    m_length->setObjectName(u"randomLength"_s);
    m_length->setRange(api::minGeneratedLength, api::maxGeneratedLength);
    m_length->setSuffix(u' ' + tr("characters"));
    m_length->setAccessibleName(tr("Random value length"));
    m_length->setToolTip(tr("From 8 to 1,024 characters"));
    m_alphabet->setObjectName(u"randomAlphabet"_s);
    m_alphabet->setPlaceholderText(tr("Letters and digits"));
    m_alphabet->setAccessibleName(tr("Allowed characters for the random value"));
    m_alphabet->setToolTip(tr("Optional. The characters to choose from (at least 10 unique). Leave "
                              "empty to use letters and digits."));
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(spacing::half);
    row->addWidget(m_length);
    row->addWidget(m_alphabet, 1);
    setFocusProxy(m_length);
    setWanted({});
    connect(m_length, &QSpinBox::valueChanged, this, &RandomValueFields::edited);
    connect(m_alphabet, &QLineEdit::textChanged, this, &RandomValueFields::edited);
}

void RandomValueFields::setWanted(const api::GeneratedValue &value)
{
    m_length->setValue(value.length);
    m_alphabet->setText(api::isLettersAndDigits(value.alphabet) ? QString() : value.alphabet);
}

api::GeneratedValue RandomValueFields::wanted() const
{
    return {.length = m_length->value(), .alphabet = m_alphabet->text().trimmed()};
}

} // namespace sb::console

#include "moc_random_value_fields.cpp"
