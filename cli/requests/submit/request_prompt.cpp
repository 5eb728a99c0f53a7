#include "cli/requests/submit/request_prompt.h"

#include "cli/core/object_names.h"
#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/locks/signed_requests.h"
#include "cli/requests/submit/request_targets.h"
#include "cli/requests/submit/secret_choice.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/choice_list.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_warnings.h"
#include "shared/api/typed_input.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::RequestDraft;
using core::ErrorCode;
using core::Result;
using core::SecretBytes;

namespace {

void checkHoldsRequest(const QJsonValue &me)
{
    if (!me[u"permissions"].toArray().contains(model::permissions::secretRequest))
        stop(u"None of your roles lets you %1. An administrator can grant you a role with the %2 "
             u"permission."_s.arg(model::abilityOf(model::permissions::secretRequest),
                                  model::permissions::secretRequest),
             exit_codes::forbidden);
}

class RequestForm
{
public:
    explicit RequestForm(Session &session) : m_session(session) {}

    void checkPermission()
    {
        const auto me = m_session.get(contract::pathOf(contract::routes::me));
        m_userId = me.value[u"id"].toString();
        checkHoldsRequest(me.value);
    }

    /// Returns false if the user has ended the input with Ctrl+D.
    bool ask()
    {
        return askKind() && askForSecret(m_session, m_draft, m_intended) && askKeys() &&
               askReason();
    }

    int send()
    {
        for (;;) {
            showSummary();
            if (!askYesNo(u"Submit the request?"_s, Usual::Yes))
                return cancelled();
            const auto made =
                m_isPatch ? sendRequest(m_session, m_draft, {.values = &m_values.all()}, m_intended)
                          : sendRequest(m_session, m_draft, {.keys = m_keys}, {});
            if (made)
                return showSubmitted(m_session, *made);
            const int exitCode = m_session.reportError(made.error());
            // If only the reason was rejected, ask for another, so that the user doesn't have to
            // retype all the values.
            if (!isAboutReason(made.error()))
                return exitCode;
            if (!askReason())
                return cancelled();
        }
    }

    static int cancelled()
    {
        print(u"No request was submitted."_s);
        return exit_codes::refused;
    }

private:
    bool askKind()
    {
        const auto kind = choose({.question = u"What do you want to do?"_s,
                                  .columns = {{}},
                                  .rows = {{u"Read values"_s}, {u"Change values"_s}}});
        m_isPatch = kind && kind->row == 1U;
        return kind.has_value();
    }

    /// Returns the keys of the user's latest requests for this secret.
    [[nodiscard]] QStringList earlierKeys()
    {
        QStringList keys;
        const auto requests = m_session.tryGet(
            contract::pathOf(contract::routes::requests),
            {{contract::query_names::requesterId, m_userId}, {u"limit"_s, u"100"_s}});
        if (!requests)
            return keys;
        for (const QJsonValue &request : requests->value.toArray()) {
            const QJsonValue location = request[u"location"];
            if (location[u"effective_ref"].toString() == m_draft.targetSecretRef &&
                location[u"provider_type"].toString() == m_draft.targetProviderType) {
                for (const QJsonValue &key : request[u"target_keys"].toArray())
                    keys.append(key.toString());
            }
        }
        keys.removeDuplicates();
        return keys;
    }

    [[nodiscard]] api::RequestPreview previewWith(const QStringList &keys)
    {
        const auto type = m_isPatch ? api::RequestType::Patch : api::RequestType::Read;
        return fetchPreview(m_session, previewDraftOf(m_draft, type, keys), m_endOfWait);
    }

    [[nodiscard]] QStringList doubtsAbout(const QString &key)
    {
        const api::RequestPreview preview = previewWith({key});
        if (m_isPatch)
            std::ranges::for_each(plainKeyLines(preview), print);
        QStringList doubts = keyDoubts(preview.keyChanges);
        if (const auto text = api::findWarning(preview, u"replaces_whole_secret"))
            doubts.append(u"Warning: "_s + terminalSafe(*text));
        return doubts;
    }

    [[nodiscard]] bool acceptsKey(const QString &key)
    {
        // Check for KEY=VALUE first, because the preview would send the value to the server and a
        // warning would echo it.
        const QString pair = api::validateTypedKey(key, m_knownKeys);
        const QStringList doubts = pair.isEmpty() ? doubtsAbout(key) : QStringList{pair};
        for (const QString &doubt : doubts)
            print(doubt);
        return doubts.isEmpty() || askYesNo(u"Use this key anyway?"_s, Usual::No);
    }

    /// Checks the secret and prints its warnings and known keys. Returns true if this is a change
    /// that needs no key.
    bool introduceSecret()
    {
        stopAtInvalidName(m_session, m_draft);
        m_endOfWait = QDeadlineTimer(maxWaitForKeys);
        announceLocks(m_draft, {m_draft.targetSecretRef}, {});
        if (m_isPatch)
            m_intended = confirmPlain({lock::typedLocationOf(m_draft)}, m_intended);
        const api::RequestPreview preview = previewWith({});
        stopAtRefusedPath(preview);
        checkHasLock(preview, m_draft);
        // With a lock file, show what the user chose, and don't trust the server to say where a
        // value goes.
        m_name = preview.secretName.isEmpty() || !ownLocks().empty() ? m_draft.targetSecretRef
                                                                     : preview.secretName;
        for (const QString &warning : secretWarnings(preview))
            print(warning);
        if (m_isPatch && meansPlainValue(m_draft, preview))
            return true;
        m_knownKeys = preview.secretKeys;
        if (!preview.secretKeys.isEmpty())
            print(terminalSafe(u"Keys in this secret: "_s + preview.secretKeys.join(u", "_s)));
        else if (const QStringList earlier = earlierKeys(); !earlier.isEmpty())
            print(terminalSafe(u"Keys from your earlier requests: "_s + earlier.join(u", "_s)));
        return false;
    }

    bool askKeys()
    {
        if (introduceSecret()) {
            m_keys.append(api::valueKey.toString());
            return askValue(m_keys.first(), u"New value"_s);
        }
        for (;;) {
            const bool isFirst = m_keys.isEmpty();
            const auto key = askLine(!isFirst    ? u"Another key (or press Enter to continue):"_s
                                     : m_isPatch ? u"Key:"_s
                                                 : u"Key (Enter for all keys):"_s);
            if (!key)
                return false;
            if (key->isEmpty() && (!isFirst || !m_isPatch))
                return true;
            if (key->isEmpty() || m_keys.contains(*key)) {
                print(key->isEmpty() ? u"Enter the name of the key to change."_s
                                     : u"This key is already in the request."_s);
                continue;
            }
            if (!acceptsKey(*key))
                continue;
            if (m_isPatch && !askValue(*key, u"Value for "_s + terminalSafe(*key)))
                return false;
            m_keys.append(*key);
        }
    }

    [[nodiscard]] bool acceptsValue(const QString &key, const SecretBytes &value) const
    {
        if (value.isEmpty())
            return askYesNo(u"The value is empty. Use it anyway?"_s, Usual::No);
        const QStringList problems =
            valueWarnings(nameOfValue({.draft = m_draft, .name = m_name}, key), value);
        for (const QString &problem : problems)
            print(problem);
        return problems.isEmpty() || askYesNo(u"Use it anyway?"_s, Usual::No);
    }

    /// Prompts until a value is entered. Returns false after Ctrl+D.
    bool askValue(const QString &key, const QString &prompt)
    {
        for (;;) {
            Result<SecretBytes> value = promptTwice(prompt, u"a file"_s);
            // A value this long can't be entered at a terminal, so offer to read it from a file.
            if (!value && value.error().code == ErrorCode::PayloadTooLarge) {
                printError(value.error().message);
                const auto path =
                    askLine(u"File containing the value (or press Enter to retype the value):"_s);
                if (!path)
                    return false;
                if (path->isEmpty())
                    continue;
                value = readSecretFromFile(*path);
            }
            if (!value && value.error().code == ErrorCode::NotFound)
                return false;
            if (value && !acceptsValue(key, *value))
                continue;
            const auto added = m_values.add(key, std::move(value));
            if (added)
                return true;
            printError(terminalSafe(added.error().message));
        }
    }

    bool askReason()
    {
        const auto reason = askLine(u"Reason (your team may see it):"_s);
        m_draft.justification = reason.value_or(QString());
        return reason.has_value();
    }

    void showSummary()
    {
        QStringList place{m_draft.targetProviderType};
        if (const QString mount = m_draft.targetProviderConfig.value("kvMount"_L1).toString();
            !mount.isEmpty())
            place.append(u"mount "_s + mount);
        if (const auto &cluster = m_draft.clusterName; cluster && !cluster->isEmpty())
            place.append(u"name "_s + *cluster);
        const auto line = [](const QString &title, const QString &text) {
            if (!text.isEmpty())
                print(u"  %1 %2"_s.arg(title + u':', -12).arg(terminalSafe(text)));
        };
        print({});
        line(m_isPatch ? u"Change"_s : u"Read"_s,
             m_keys.isEmpty() ? u"all keys"_s : m_keys.join(u", "_s));
        line(u"Secret"_s, m_name);
        line(u"Store"_s, place.join(u", "_s));
        if (!m_draft.project.isEmpty())
            line(u"Environment"_s, ObjectNames(m_session).nameOf(u"project"_s, m_draft.project) +
                                       u'/' + m_draft.environment.value_or(QString()));
        line(u"Reason"_s, m_draft.justification);
        print({});
        print(m_isPatch ? u"Once approved, an agent will write the new values."_s
                        : u"Once approved, only you can reveal the values."_s);
    }

    Session &m_session;
    QString m_userId;
    bool m_isPatch = false;
    RequestDraft m_draft;
    QString m_name;
    lock::Secrets m_intended;
    QStringList m_knownKeys;
    QStringList m_keys;
    PatchValues m_values;
    /// One deadline for all previews, so that the form only waits for an agent once.
    QDeadlineTimer m_endOfWait;
};

} // namespace

void checkMayRequest(Session &session)
{
    if (canAsk() && !isForPrograms(session))
        checkHoldsRequest(session.me());
}

int askForRequest(Session &session)
{
    session.requireLogin();
    RequestForm form(session);
    form.checkPermission();
    return form.ask() ? form.send() : RequestForm::cancelled();
}

} // namespace sb::cli
