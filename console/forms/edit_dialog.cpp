#include "console/forms/edit_dialog.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"

namespace sb::console {

using namespace Qt::StringLiterals;

std::vector<Difference> differencesOf(const std::vector<Fact> &before,
                                      const std::vector<Fact> &after)
{
    std::vector<Difference> found;
    for (const Fact &now : after) {
        const auto then = std::find_if(before.begin(), before.end(),
                                       [&](const Fact &fact) { return fact.name == now.name; });
        const QString was = then == before.end() ? QString() : then->value;
        if (was == now.value)
            continue;
        const QString nothing = tr("nothing");
        found.push_back({now.name, oneLine(was.isEmpty() ? nothing : was),
                         oneLine(now.value.isEmpty() ? nothing : now.value)});
    }
    return found;
}

EditDialogBase::EditDialogBase(const QString &title, const QString &sendText, bool isNew,
                               QWidget *parent)
    : FormDialog(title, sendText, Enter::Sends, parent), m_isNew(isNew),
      m_conflict(new Banner(this))
{
    m_conflict->setObjectName(u"conflict"_s);
    m_conflict->hide();
    column().insertWidget(1, m_conflict);
    connect(m_conflict, &Banner::actionTriggered, this, &EditDialogBase::takeTheirVersion);
}

QString EditDialogBase::conflict() const
{
    return m_conflict->isHidden() ? QString() : m_conflict->text();
}

void EditDialogBase::begin(BoundFields &fields, const std::any &object)
{
    m_bound = &fields;
    m_base.object = object;
    fields.fill(object);
    setReady(m_isNew);
    if (!m_isNew)
        load();
}

void EditDialogBase::load()
{
    QObject *context = call().start();
    fetch(context, call().ending<Version>([this](client::ApiResult<Version> response) {
        if (!response)
            return fail(response.error());
        m_base = std::move(*response);
        setReady(true);
        m_bound->fill(m_base.object);
        // The fields were disabled while loading, so none of them could take the focus until now.
        if (!focusWidget() || focusWidget() == this)
            focusFirstField();
    }));
}

void EditDialogBase::setReady(bool isReady)
{
    m_isReady = isReady;
    setFieldsEnabled(isReady);
}

void EditDialogBase::send()
{
    if (!m_isReady)
        return load();
    const bool isWarned = m_doubted.has_value() && m_isEqual(m_doubted, m_bound->typed());
    if (m_doubt && !isWarned)
        saveUnlessDoubted();
    else
        save();
}

void EditDialogBase::setDoubtCall(DoubtCall<std::any> doubt, IsEqual isEqual)
{
    m_doubt = std::move(doubt);
    m_isEqual = isEqual;
    m_doubtBanner = new Banner(this);
    m_doubtBanner->setObjectName(u"doubt"_s);
    m_doubtBanner->hide();
    addBelowForm(*m_doubtBanner);
    connect(m_doubtBanner, &Banner::actionTriggered, this, &EditDialogBase::applyRemedy);
}

void EditDialogBase::saveUnlessDoubted()
{
    m_doubtBanner->hide();
    if (!m_bound->isValid())
        return;
    const std::any object = m_bound->typed();
    const auto follow = [this, object](const client::ApiResult<Doubt<std::any>> &doubt) {
        if (!doubt)
            return showRefusal(doubt.error());
        if (doubt->text.isEmpty())
            return save();
        m_doubted = object;
        m_remedy = doubt->remedy;
        m_doubtBanner->showMessage(Tone::Warning,
                                   tr("%1\nNot saved yet. Click “%2” again to save anyway.")
                                       .arg(doubt->text, sendButton().text().remove(u'&')),
                                   doubt->action);
    };
    QObject *context = call().start();
    m_doubt(object, context, call().ending<Doubt<std::any>>(follow));
}

void EditDialogBase::applyRemedy()
{
    std::any better = m_bound->typed();
    m_remedy(better);
    m_bound->fill(better);
    sendButton().setFocus();
    m_doubtBanner->hide();
}

void EditDialogBase::save()
{
    if (!m_bound->isValid())
        return;
    const std::any object = m_bound->typed(m_base.object);
    QObject *context = call().start();
    const auto done = call().ending<void>([this](const client::ApiResult<void> &response) {
        if (response)
            return accept();
        if (response.error().status == 412)
            return refetch();
        fail(response.error());
    });
    if (m_isNew)
        create(object, context, done);
    else
        replace(object, m_base.entityTag, context, done);
}

void EditDialogBase::refetch()
{
    QObject *context = call().start();
    fetch(context, call().ending<Version>([this](client::ApiResult<Version> response) {
        if (!response)
            return fail(response.error());
        showConflict(
            differencesOf(m_bound->factsOf(m_base.object), m_bound->factsOf(response->object)));
        m_base = std::move(*response);
    }));
}

void EditDialogBase::showConflict(const std::vector<Difference> &differences)
{
    QStringList lines;
    for (const Difference &each : differences)
        lines.append(u"%1: %2 → %3"_s.arg(each.name, each.before, each.after));
    const QString changes = lines.isEmpty() ? tr("Their version has no visible differences.")
                                            : tr("Their changes:\n%1").arg(lines.join(u'\n'));
    m_conflict->showMessage(Tone::Warning,
                            tr("Someone else changed this while you were editing. Your edits are "
                               "still here.\n%1\nSave again to overwrite their version.")
                                .arg(changes),
                            tr("Use &their version"));
    makeRoom();
}

void EditDialogBase::takeTheirVersion()
{
    m_bound->fill(m_base.object);
    m_conflict->hide();
    makeRoom();
}

} // namespace sb::console

#include "moc_edit_dialog.cpp"
