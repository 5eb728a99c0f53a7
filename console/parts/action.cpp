#include "console/parts/action.h"

#include "console/style/text_style.h"

namespace sb::console {

using namespace Qt::StringLiterals;

ActionButton::ActionButton(QWidget *parent) : QPushButton(parent)
{
    setAutoDefault(false);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    hide();
    connect(this, &QPushButton::clicked, this, [this] {
        // A copy, because the call may show another action here.
        if (const Callback run = m_run)
            run();
    });
}

void ActionButton::setAction(const Action &action, const QString &subject)
{
    m_run = action.run;
    setObjectName(action.name);
    // The text may have a name with an ampersand.
    setText(QString(action.text).replace(u'&', u"&&"_s));
    setToolTip(action.what.isEmpty() ? QString() : u"<p>%1</p>"_s.arg(action.what.toHtmlEscaped()));
    // A subject that the text names already tells nothing new by itself.
    const bool isRepeated =
        !subject.isEmpty() && action.text.contains(subject, Qt::CaseInsensitive);
    setAccessibleDescription(isRepeated ? u"%1. %2"_s.arg(subject, action.what) : subject);
    setTone(*this, action.isButton ? u"inline"_s : u"inlineLink"_s);
    setVisible(!action.text.isEmpty());
}

} // namespace sb::console

#include "moc_action.cpp"
