#include "console/forms/edit_dialog.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"

namespace sb::console {

using namespace Qt::StringLiterals;

QStringList differencesOf(const std::vector<Fact> &before, const std::vector<Fact> &after)
{
    QStringList lines;
    for (const Fact &now : after) {
        const auto then = std::find_if(before.begin(), before.end(),
                                       [&](const Fact &fact) { return fact.name == now.name; });
        const QString was = then == before.end() ? QString() : then->value;
        if (was == now.value)
            continue;
        const QString nothing = tr("nothing");
        lines.append(u"%1: %2 → %3"_s.arg(now.name, oneLine(was.isEmpty() ? nothing : was),
                                          oneLine(now.value.isEmpty() ? nothing : now.value)));
    }
    return lines;
}

EditDialogBase::EditDialogBase(const QString &title, const QString &sendText, bool isNew,
                               QWidget *parent)
    : FormDialog(title, sendText, Enter::Sends, parent), m_isNew(isNew),
      m_conflict(new Banner(this))
{
    m_conflict->setObjectName(u"conflict"_s);
    m_conflict->hide();
    column().insertWidget(1, m_conflict);
    connect(m_conflict, &Banner::actionTriggered, this, &EditDialogBase::theirsWanted);
}

QString EditDialogBase::conflict() const
{
    return m_conflict->isHidden() ? QString() : m_conflict->text();
}

void EditDialogBase::showConflict(const QStringList &differences)
{
    const QString changes = differences.isEmpty()
                                ? tr("Their version has no visible difference.")
                                : tr("Their changes:\n%1").arg(differences.join(u'\n'));
    m_conflict->show(Tone::Warning,
                     tr("Someone else has changed this while you were editing. Your input is still "
                        "here.\n%1\nSave again to replace their version.")
                         .arg(changes),
                     tr("Use &their version"));
    fit();
}

void EditDialogBase::hideConflict()
{
    m_conflict->hide();
    fit();
}

void EditDialogBase::setReady(bool isReady)
{
    m_isReady = isReady;
    setFieldsEnabled(isReady);
}

void EditDialogBase::ensureFocus()
{
    // Until the form was enabled, no field could have the focus.
    if (!focusWidget() || focusWidget() == this)
        focusFirstField();
}

} // namespace sb::console

#include "moc_edit_dialog.cpp"
