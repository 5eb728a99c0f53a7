#include "console/session/credential_store.h"

#include "shared/core/system.h"

#include <qt6keychain/keychain.h>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

const QString service = u"secret-broker-console"_s;

KeychainResponse keychainResponseOf(const QKeychain::Job &job)
{
    switch (job.error()) {
    case QKeychain::NoError:
    case QKeychain::EntryNotFound:
        return {.state = KeychainState::Available};
    case QKeychain::NoBackendAvailable:
    case QKeychain::NotImplemented:
        return {.state = KeychainState::Missing, .problem = job.errorString()};
    default:
        return {.state = KeychainState::Refused, .problem = job.errorString()};
    }
}

/// Overwrites `bytes` after the job is destroyed, because the job shares their memory.
void wipeAfter(QKeychain::Job &job, QByteArray bytes)
{
    QObject::connect(&job, &QObject::destroyed, &job,
                     [bytes = std::move(bytes)]() mutable { core::wipe(bytes); });
}

/// Starts a job. Jobs have no parent and delete themselves when they finish, because QtKeychain
/// keeps a raw pointer to them until then, even after this store is destroyed. A job that never
/// gets a reply lives until the process exits.
void start(QKeychain::Job &job, const QString &key)
{
    job.setAutoDelete(true);
    // The Windows Credential Manager identifies entries by key alone, across all programs, so
    // prefix the key with the service.
    job.setKey(core::isWindows ? service + u'/' + key : key);
    job.start();
}

} // namespace

CredentialStore::CredentialStore(QObject *parent) : QObject(parent)
{}

CredentialStore::~CredentialStore() = default;

void CredentialStore::read(const QString &key, QObject *context, Callback callback)
{
    auto *job = new QKeychain::ReadPasswordJob(service);
    // Wipe the secret even if `context` has been destroyed.
    connect(job, &QKeychain::Job::finished, job, [job] { wipeAfter(*job, job->binaryData()); });
    connect(job, &QKeychain::Job::finished, context,
            [job, callback = std::move(callback)](QKeychain::Job *) {
                KeychainResponse response = keychainResponseOf(*job);
                if (job->error() == QKeychain::NoError) {
                    const QByteArray data = job->binaryData();
                    response.secret = core::SecretBytes::copyOf(
                        std::string_view(data.constData(), static_cast<std::size_t>(data.size())));
                }
                callback(std::move(response));
            });
    start(*job, key);
}

void CredentialStore::write(const QString &key, const core::SecretBytes &secret, QObject *context,
                            Callback callback)
{
    auto *job = new QKeychain::WritePasswordJob(service);
    QByteArray data(secret.view().data(), static_cast<qsizetype>(secret.size()));
    job->setBinaryData(data);
    wipeAfter(*job, std::move(data));
    connect(job, &QKeychain::Job::finished, context,
            [job, callback = std::move(callback)](QKeychain::Job *) {
                callback(keychainResponseOf(*job));
            });
    start(*job, key);
}

void CredentialStore::erase(const QString &key, QObject *context, Callback callback)
{
    auto *job = new QKeychain::DeletePasswordJob(service);
    connect(job, &QKeychain::Job::finished, context,
            [job, callback = std::move(callback)](QKeychain::Job *) {
                callback(keychainResponseOf(*job));
            });
    start(*job, key);
}

} // namespace sb::console

#include "moc_credential_store.cpp"
