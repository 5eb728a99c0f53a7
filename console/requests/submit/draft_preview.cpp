#include "console/requests/submit/draft_preview.h"

#include "console/requests/submit/key_choice_dialog.h"
#include "console/style/text_style.h"
#include "console/texts/key_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"

#include <map>
#include <tuple>
#include <utility>

#include <QHBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds previewPause(300);

auto placeIn(const api::RequestDraft &draft)
{
    return std::tie(draft.targetSecretRef, draft.targetProviderType, draft.targetProviderConfig,
                    draft.clusterName, draft.unnamedStore);
}

/// Returns e.g. `New: URL. Replaced: USER, PASSWORD. 3 other keys stay.`
QString statesText(const api::KeyChanges &changes, const QString &providerType)
{
    std::map<QString, QStringList> byState;
    for (const api::KeyChange &key : changes.keys) {
        // The name of this key does not say what it stands for.
        const bool isExplained = api::isValueKey(providerType, key.keyName) && !key.note.isEmpty();
        byState[wordOfKeyState(key.state)].append(
            oneLine(isExplained ? u"%1 (%2)"_s.arg(key.keyName, key.note) : key.keyName));
    }
    QString text;
    for (const auto &[state, keys] : byState)
        text += u"%1%2: %3. "_s.arg(state.left(1).toUpper(), state.mid(1), keys.join(u", "_s));
    return text + api::withLocalTimes(changes.summaryText);
}

} // namespace

DraftPreview::DraftPreview(Session &session, RequestSender &sender, QWidget *form)
    : QWidget(form), m_session(session), m_sender(sender),
      m_keyStates(new TextBlock(tr("Key check"), this)),
      m_chooseKeys(new QPushButton(tr("Choose ke&ys…"), this)), m_warnings(new Banner(form))
{
    m_chooseKeys->setObjectName(u"chooseKeys"_s);
    m_chooseKeys->setToolTip(tr("Adds keys that the secret has"));
    m_chooseKeys->setAutoDefault(false);
    m_warnings->setObjectName(u"keyWarnings"_s);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->addWidget(m_keyStates, 1, Qt::AlignTop);
    row->addWidget(m_chooseKeys, 0, Qt::AlignTop);
    showPreview({});
    connect(m_chooseKeys, &QPushButton::clicked, this, &DraftPreview::chooseKeys);
    m_pause.setSingleShot(true);
    connect(&m_pause, &QTimer::timeout, this, &DraftPreview::fetch);
}

void DraftPreview::follow(api::PlacedDraft draft)
{
    const api::PlacedDraft before = std::exchange(m_draft, std::move(draft));
    if (before == m_draft)
        return;
    m_call.cancel();
    if (placeIn(before) != placeIn(m_draft))
        showPreview({});
    else if (before.projectId != m_draft.projectId || before.environment != m_draft.environment)
        Q_EMIT workflowOutdated();
    m_pause.start(previewPause);
}

void DraftPreview::fetch()
{
    if (m_draft.targetSecretRef.isEmpty() || !m_session.isSignedIn() || m_isStopped)
        return;
    QObject *context = m_call.start();
    m_sender.preview(m_draft, context,
                     m_call.ending<api::RequestPreview>(
                         [this](const client::ApiResult<api::RequestPreview> &answer) {
                             // The form works without a preview, and sending tells what is wrong
                             // with the request.
                             showPreview(answer ? *answer : api::RequestPreview());
                             if (answer && answer->keyChanges.isRefreshing)
                                 m_pause.start(keysPause);
                         }));
}

void DraftPreview::showPreview(const api::RequestPreview &preview)
{
    m_secretKeys = preview.secretKeys;
    m_chooseKeys->setVisible(!m_secretKeys.isEmpty());
    const QString states = statesText(preview.keyChanges, m_draft.targetProviderType);
    m_keyStates->show(states);
    m_hasKeyStates = !states.isEmpty();
    showWarnings(preview);
    Q_EMIT changed(preview);
}

void DraftPreview::showWarnings(const api::RequestPreview &preview)
{
    const QStringList lines = previewWarnings(preview);
    if (lines.isEmpty())
        return m_warnings->hide();
    // The banner does not scroll. The line above it names all keys.
    constexpr qsizetype maxLines = 6;
    m_warnings->show(toneOfWarnings(preview), lines.mid(0, maxLines).join(u'\n') +
                                                  (lines.size() > maxLines ? u"\n…"_s : QString()));
}

void DraftPreview::chooseKeys()
{
    auto *choice = new KeyChoiceDialog(tr("Choose keys"), tr("They are added to the request."),
                                       m_secretKeys, window());
    connect(choice, &KeyChoiceDialog::chosen, this, &DraftPreview::keysChosen);
    choice->open();
}

} // namespace sb::console

#include "moc_draft_preview.cpp"
